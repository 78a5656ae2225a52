// Moves a scene's control through all of its positions, and returns what is wrong with the pictures.
async (figure) => {
  const root = figure.querySelector(".scene-control");
  const slider = root.querySelector("input");
  const toggles = [...root.querySelectorAll("[aria-checked]")];
  const steps = Number(slider?.max ?? 0) + 1;
  const problems = new Set();

  const show = (position) => new Promise((resolve) => {
    const { link } = root.positions[position];
    if (figure.dataset.variant === link) return resolve();
    new MutationObserver((_, observer) => {
      if (figure.dataset.variant !== link) return;
      observer.disconnect();
      setTimeout(resolve); // the control has its own observer
    }).observe(figure, { attributeFilter: ["data-variant"] });
    toggles.forEach((toggle, i) => { toggle.ariaChecked = String(Boolean(position / steps >> i & 1)); });
    if (slider) {
      slider.value = position % steps;
      slider.dispatchEvent(new Event("input"));
    } else {
      toggles[0].ariaChecked = String(toggles[0].ariaChecked !== "true");
      toggles[0].click();
    }
  });

  // The box of a line of text includes its leading, so it is shrunk to the glyphs.
  const inkOf = (element) => {
    const range = document.createRange();
    range.selectNodeContents(element);
    const { left, right, top, bottom, height } = range.getBoundingClientRect();
    return { left, right, top: top + height / 6, bottom: bottom - height / 6, text: element.textContent };
  };

  const checkLabels = (svg) => {
    const card = figure.getBoundingClientRect();
    const labels = [...svg.querySelectorAll("text"), ...root.querySelectorAll(".control-track span span, .control-name, .control-say")]
      .filter((element) => element.textContent && element.checkVisibility({ visibilityProperty: true })).map(inkOf);
    labels.forEach((a, i) => {
      if (a.left < card.left || a.right > card.right || a.top < svg.getBoundingClientRect().top) problems.add(`"${a.text}" is clipped`);
      if (/…|chart\.|\{[a-z]+\}/.test(a.text)) problems.add(`"${a.text}" is truncated or untranslated`);
      for (const b of labels.slice(0, i)) {
        if (Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1) {
          problems.add(`"${a.text}" overlaps "${b.text}"`);
        }
      }
    });
    const caption = figure.querySelector(".control-outcome").parentElement;
    if (caption.scrollHeight > caption.clientHeight + 1) problems.add(`"${caption.innerText}" overflows the caption`);
  };

  const checkWidth = () => {
    if (slider && slider.offsetWidth < root.clientWidth - 1) problems.add("the slider does not take the full width");
  };

  // A slider opens the lanes by itself. Switches show the animated picture until Time chart is pressed.
  const lanes = figure.querySelector(".show-lanes");
  if (lanes && !slider) {
    for (const position of [0, root.positions.length - 1]) {
      await show(position);
      checkLabels(figure.querySelector(".stage svg"));
    }
    lanes.click();
  }

  const pictures = [];
  const axes = new Set();
  for (const position of root.positions.keys()) {
    await show(position);
    const svg = figure.querySelector(".stage svg");
    root.swept = position;
    checkLabels(svg);
    checkWidth();
    // A crowded picture numbers fewer of its ticks, so only the ticks must stay.
    axes.add([...svg.querySelectorAll(".time-tick")].map((tick) => tick.getBBox().x).join(" "));
    pictures.push([...svg.querySelectorAll(":scope > .chart")].map((part) => part.innerHTML).join(""));
  }
  if (axes.size !== 1 || axes.has("")) problems.add(`the time axis changes: ${[...axes]}`);

  // Every step of the slider must show in some setting of the toggles, and the reverse.
  const differs = (from, by) => pictures.some((picture, p) => from(p) && picture !== pictures[p + by]);
  for (let step = 0; step + 1 < steps; step++) {
    if (!differs((p) => p % steps === step, 1)) problems.add(`the picture is the same at ${root.positions[step].value} and ${root.positions[step + 1].value}`);
  }
  toggles.forEach((toggle, i) => {
    if (!differs((p) => !(p / steps >> i & 1), steps << i)) problems.add(`${toggle.textContent} does not change the picture`);
  });
  return [...problems];
}
