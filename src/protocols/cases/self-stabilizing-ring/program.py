# Dijkstra, 1974. From any state, the ring reaches one | Dijkstra，1974。从任意状态出发，
# with exactly one privilege. Corrupt a process and | 环最终恰好只剩一个特权。破坏一个进程的状态，
# watch it recover. | 看它怎样恢复。
processes: assume = 4
links: assume = "fifo", "reliable"
crashes: assume = 0
timers: assume = "on time"

scrambled: setting = True  # start in a random state | 从随机状态开始
enough_states: setting = True
K = n if enough_states else 2
x = 0
privileged = False
left = None  # the x of the predecessor | 前驱进程的 x

def on_start():
    write(choice(range(K)) if scrambled else 0)

def on_corrupt(value):  # a button | 这是一个按钮
    write(value % K)

def write(value):
    x = value
    send((me + 1) % n, "state", x)
    check()

def on_state(sender, state):
    left = state
    check()

def has_privilege(p, own, other):
    return own == other if p == 0 else own != other

def check():
    privileged = left is not None and has_privilege(me, x, left)
    if privileged:
        set_timer("move", 200)
    else:
        cancel_timer("move")

def on_move():
    write((x + 1) % K if me == 0 else left)

def eventually_one_privilege(processes):
    """eventually one privilege | 最终只剩一个特权"""
    xs = [p.x for p in processes]
    return sum(has_privilege(p, xs[p], xs[p - 1]) for p in everyone) == 1

neighbours: show = (me + 1) % n
leader: show = privileged
role: show = "privileged | 有特权" if privileged else None
badge: show = f"x = {x}"
chinese: show = {"state": "状态", "move": "行动", "corrupt": "篡改"}
