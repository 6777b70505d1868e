# Bracha, 1987. All correct processes deliver the same | Bracha，1987。正确进程要么都交付同一个值，
# value or none, even if the sender p0 is Byzantine. | 要么都不交付，即使发送者 p0 是拜占庭进程。
# It needs n > 3f. | 要求 n > 3f。
processes: assume = 4
links: assume = "reliable"
crashes: assume = 0
byzantine: assume = f
problem: assume = "reliable broadcast"

f: setting = 1
large_quorum: setting = True  # of echoes | echo 须达到法定人数
result = None
has_echoed = False
is_ready = False
echoes = {}
readies = {}

def on_start():
    if me == 0:
        submit(1)
        send(everyone, "initial", 1)

def on_initial(sender, value):
    if sender == 0 and not has_echoed:
        has_echoed = True
        send(everyone, "echo", value)

def on_echo(sender, value):
    echoes[sender] = value
    support = sorted(echoes.values()).count(value)
    if large_quorum and 2 * support <= n + f:
        return
    if support > f:
        get_ready(value)

def on_ready(sender, value):
    readies[sender] = value
    support = sorted(readies.values()).count(value)
    if support > f:
        get_ready(value)
    if support > 2 * f and result is None:
        result = value
        deliver(value)

def get_ready(value):
    if not is_ready:
        is_ready = True
        send(everyone, "ready", value)

def never_two_values(processes):
    return len({p.result for p in processes} - {None}) > 1

role: show = "ready | 已就绪" if is_ready else "echoed | 已回应" if has_echoed else None
chinese: show = {
    "initial": "初始值", "echo": "回应", "ready": "就绪", "result": "结果", "has_echoed": "已回应",
    "is_ready": "已就绪", "echoes": "回应", "readies": "就绪", "value": "值",
}
