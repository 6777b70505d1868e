# FloodSet in Lynch, 1996. One of f + 1 rounds has no | Lynch 1996 年书中的 FloodSet。f + 1 轮中必有一轮
# crash, and after it all know the same values. | 没有崩溃，此后所有进程知道的值都相同。
processes: assume = 3
links: assume = "reliable"
crashes: assume = f, "stop"
timers: assume = "on time"

f: setting = 1
forward: setting = True  # the values of others | 转发其他进程的值
known = set()
rounds = 0

def on_start():
    propose(me + 1)
    known = {proposed}
    on_round()

def on_round():
    if rounds == f + 1:
        decide(min(known))
        return
    rounds += 1
    if forward:
        send(others, "values", known)
    else:
        send(others, "values", {proposed})
    set_timer("round", 200)

def on_values(sender, values):
    known |= values

def eventually_all_decide(processes):
    return all(p.crashed or p.decided is not None for p in processes)

band: show = known
role: show = f"round {rounds} | 第 {rounds} 轮"
chinese: show = {
    "values": "值", "round": "本轮结束", "known": "已知", "rounds": "轮数",
}
