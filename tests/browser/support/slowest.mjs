// A reporter that says at the end which tests took longest.

const MOST = 30;

export default async function* slowest(events) {
  const tests = [];
  for await (const { type, data } of events) {
    if ((type === "test:pass" || type === "test:fail") && data.nesting === 0) tests.push(data);
  }
  tests.sort((a, b) => b.details.duration_ms - a.details.duration_ms);
  yield "\nThe slowest:\n";
  for (const { name, file, details } of tests.slice(0, MOST)) {
    const seconds = (details.duration_ms / 1000).toFixed(1).padStart(6);
    yield `${seconds} s  ${file.replace(/.*\//, "").replace(".test.mjs", "")}: ${name}\n`;
  }
}
