// @ts-check
// The words of the language. A test in src/python compares them with the interpreter's.

/** @param {string} text */
const words = (text) => text.trim().split(/\s+/);

/** The functions of a process, with their parameters. */
export const EFFECTS = {
  send: '(to, "kind", ...)',
  call: '(to, "kind", ...)',
  sleep: "(ms)",
  wait_until: "(lambda: condition)",
  gather: "(first(), second())",
  create_task: "(helper(...))",
  spawn: "(helper(...))",
  set_timer: '("name", ms)',
  cancel_timer: '("name")',
  now: "()",
  choice: "(items)",
  propose: "(value)",
  decide: "(value)",
  submit: "(message)",
  deliver: "(message)",
  respond: "(value)",
  stamp: "(clock)",
  ignore: '("why")',
  log: '("text")',
};

export const FUNCTIONS = words(`
  abs all any bin bool chain chr combinations copy Counter deepcopy defaultdict deque dict divmod enumerate filter format
  frozenset gcd hash heapify heappop heappush int isinstance isqrt iter len list map max min next ord permutations pow print
  product randint randrange range reduce repr reversed sample set sorted str sum tuple type zip
  asdict astuple ceil dataclass Enum floor Lock namedtuple round`);

export const METHODS = words(`
  add append appendleft bit_length clear copy count difference difference_update discard endswith extend find format fromkeys
  get index insert intersection intersection_update isdigit isdisjoint issubset issuperset items join keys lower lstrip
  most_common pop popitem popleft remove removeprefix removesuffix replace reverse rstrip setdefault sort split startswith
  strip symmetric_difference symmetric_difference_update total union update upper values zfill _asdict _replace`);

export const ASYNCIO_MEMBERS = words("create_task gather Lock TimeoutError");

export const VARIABLES = words("me n everyone others majority proposed decided");

export const KEYWORDS = words(`
  and assert async await break class continue def del elif else except False finally for global if in is lambda None nonlocal not or pass
  return timeout TimeoutError True try while with`);

/**
 * The subjects of declarations, with the strings that each accepts.
 * @type {Record<string, string[]>}
 */
export const DECLARATIONS = {
  processes: [],
  links: ["fifo", "unordered", "reliable", "lossy", "duplicating"],
  crashes: ["stop", "recover", "amnesia"],
  timers: ["on time", "any time"],
  byzantine: [],
  correct: [],
  problem: ["consensus", "atomic commit", "reliable broadcast", "uniform reliable broadcast", "causal broadcast", "total order broadcast"],
};

/** The subjects of `show` lines. */
export const SHOWN = words("title name role badge band leader log commit neighbours chinese");
