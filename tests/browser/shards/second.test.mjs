import { runShard } from "./shard.mjs";

await runShard();
