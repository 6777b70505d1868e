// Starts a program. The build bundles this file with the glue of that program.

import start from "program";
import { address } from "./files.js";

export default (module = address(PROGRAM)) => start({ module_or_path: module });
