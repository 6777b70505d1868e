// Starts a program. The build bundles this file with the glue of that program.

import start from "program";

export default (module = new URL(PROGRAM, import.meta.url)) => start({ module_or_path: module });
