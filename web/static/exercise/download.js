// The button that saves a solved module as a file.
import { byId, downloadFile } from "../../lib/dom.js";

/**
 * Offers the part of a solution above the starter's line "// End of NAME.mjs", if it has one.
 * The file keeps the starter's opening comment, which states its limits.
 * @param {() => string} solution
 */
export function offerDownload(solution) {
  const starter = /** @type {HTMLTextAreaElement} */ (byId("program-source")).defaultValue;
  const [marker, file] = starter.match(/^\/\/ End of ([\w-]+\.m?js)\b/m) ?? [];
  if (!marker || !file) return;
  const limits = starter.match(/^(\/\/.*\n)*/)?.[0] ?? "";
  const button = byId("program-download");
  button.hidden = false;
  button.textContent = button.textContent?.replace("{file}", file) ?? file;
  button.onclick = () => {
    const code = solution().replaceAll("\r\n", "\n").split(marker)[0].replace(limits, "").trim();
    downloadFile(file, "text/javascript", `${limits}\n${code}\n`);
  };
}
