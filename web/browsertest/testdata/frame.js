// Returns what is wrong with a figure's frame in the current window.
(figure) => {
  const problems = [];
  if (figure.closest(".lesson")) figure.scrollIntoView();
  else scrollTo(0, 0);
  const floor = Math.min(innerHeight, document.querySelector(".room-foot")?.getBoundingClientRect().top ?? Infinity);
  const parts = ["title", "picture", "text", "controls"].map((name) => figure.querySelector(`.frame-${name}`));
  const measure = () => parts.map((part) => part.getBoundingClientRect());
  const boxes = measure();
  boxes.forEach((a, i) => {
    const { className, scrollWidth, clientWidth } = parts[i];
    if (!a.width || !a.height) problems.push(`${className} is not shown`);
    if (a.top < -1 || a.left < -1 || a.bottom > floor + 1 || a.right > innerWidth + 1) problems.push(`${className} is out of view: ${JSON.stringify(a)}`);
    if (scrollWidth > clientWidth + 1) problems.push(`${className} is too narrow for its content`);
    boxes.slice(0, i).forEach((b, j) => {
      const overlap = Math.min(a.right - b.left, b.right - a.left, a.bottom - b.top, b.bottom - a.top);
      if (overlap > 1) problems.push(`${className} overlaps ${parts[j].className}`);
    });
  });

  const [, picture, text] = parts;
  if (text.scrollHeight > text.clientHeight + 1) problems.push(`the text area cuts off "${text.innerText}"`);
  const svg = picture.querySelector("[data-part=stage] > svg");
  if (svg.getBoundingClientRect().bottom > boxes[1].bottom + 1) problems.push("the picture is cut off");
  if (svg.getScreenCTM().a < 0.6) problems.push(`the picture has ${svg.getScreenCTM().a} of its size`);

  if (!figure.dataset.stops) { // an author's captions are all in the page already
    const longer = text.appendChild(document.createElement("p"));
    longer.textContent = "word ".repeat(40);
    if (JSON.stringify(measure()) !== JSON.stringify(boxes)) problems.push("a longer text moves the parts");
    longer.remove();
  }
  return problems;
}
