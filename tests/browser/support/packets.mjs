// What travels between a page and its worker, read and written by hand, for measurements that ask a
// worker without its page.  The form is postcard's (src/wire/worker/packet.rs): numbers in groups of seven
// bits, texts with their length before them, a variant by its place in its declaration.
//
// These functions are handed to a page as text, so none may use anything from outside itself.

/** A request: a command by its place in src/wire/worker/command.rs, with one argument, that wants no events. */
export function request(id, command, argument) {
  const bytes = [];
  const number = (n) => {
    for (; n > 127; n = Math.floor(n / 128)) bytes.push((n % 128) + 128);
    bytes.push(n);
  };
  number(id);
  number(command);
  if (typeof argument === "number") {
    number(argument);
  } else {
    const text = new TextEncoder().encode(argument);
    number(text.length);
    bytes.push(...text);
  }
  // No events are wanted.
  number(0);
  return new Uint8Array(bytes);
}

/** The beginning of a response: its number and, of a view, the step. */
export function head(bytes) {
  let at = 0;
  const number = () => {
    let n = 0;
    for (let unit = 1; ; unit *= 128) {
      if (at >= bytes.length) throw new Error("RunView's first fields have changed: update packets.mjs");
      const byte = bytes[at++];
      n += (byte % 128) * unit;
      if (byte < 128) return n;
    }
  };
  const skip = () => {
    const length = number();
    at += length;
  };
  const id = number();
  const isView = number() === 0;
  if (!isView) return { id };
  const skipIfThere = () => {
    if (number() === 1) skip();
  };
  for (const _ of ["protocol", "algorithm"]) skip();
  for (const _ of ["first pane", "second pane"]) number();
  // The action hints.
  for (const _ of ["request", "leader"]) skipIfThere();
  for (let texts = 2 * number(); texts > 0; texts--) skip(); // the Byzantine behaviours
  skipIfThere(); // its lesson
  for (const _ of ["title", "about"]) skip();
  // The same story under another protocol.
  if (number() === 1) for (const _ of ["protocol", "title", "link"]) skip();
  // A broken rule has three texts.
  for (let texts = 3 * number(); texts > 0; texts--) skip();
  skipIfThere(); // the scenario
  // Only a visitor's own protocol has a program.
  if (number() === 1) return { id };
  return { id, step: number() };
}
