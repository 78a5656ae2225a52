// Returns the Redlock nodes, such as redis://a,redis://b,redis://c.
export function nodeURLs() {
  const urls = process.env.REDIS_URLS?.split(",") ?? [];
  if (new Set(urls).size < 3) {
    throw new Error("set REDIS_URLS to three or more Redis servers");
  }
  return urls;
}
