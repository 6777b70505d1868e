// @ts-check
// Removes what a browser does not need from a WebAssembly module.

const HEADER_BYTES = 8;
const CUSTOM_SECTION = 0;

/**
 * Returns a module without its custom sections, such as the names of its functions.
 * @param {Buffer} module
 */
export function withoutCustomSections(module) {
  const kept = [module.subarray(0, HEADER_BYTES)];
  for (let start = HEADER_BYTES; start < module.length; ) {
    // A section is its id, its size as a LEB128 number, and its contents.
    let [end, size, shift] = [start + 1, 0, 0];
    do {
      size += (module[end] & 127) * 2 ** shift;
      shift += 7;
    } while (module[end++] & 128);
    end += size;
    if (module[start] !== CUSTOM_SECTION) kept.push(module.subarray(start, end));
    start = end;
  }
  return Buffer.concat(kept);
}
