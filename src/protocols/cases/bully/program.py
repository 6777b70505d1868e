# Garcia-Molina, 1982. The highest process that is up | Garcia-Molina，1982。编号最大的存活进程
# becomes the leader. | 成为领导者。
processes: assume = 3
links: assume = "reliable"
crashes: assume = 1, "stop"
timers: assume = "on time"

keep_watching: setting = True  # also after an "ok" | 收到 ok 之后仍然计时
leader = None
electing = False

def on_start():
    set_timer("silence", 100 if me == 0 else 500)

def on_silence():
    start_election()

def start_election():
    leader, electing = None, True
    cancel_timer("silence")
    send([p for p in everyone if p > me], "election")
    set_timer("no_answer", 200)

def on_election(sender):
    send(sender, "ok")
    if not electing and leader != me:
        start_election()

def on_ok(sender):  # a higher process takes over | 编号更大的进程接手选举
    cancel_timer("no_answer")
    if keep_watching:
        set_timer("silence", 500)

def on_no_answer():
    leader, electing = me, False
    on_heartbeat()

def on_heartbeat():
    send(others, "coordinator")
    set_timer("heartbeat", 300)

def on_coordinator(sender):
    leader, electing = sender, False
    cancel_timer("no_answer")
    set_timer("silence", 500)

def never_two_leaders(processes):
    up = [p for p in processes if not p.crashed]
    return sum(p.leader == p.me for p in up) > 1

def eventually_the_highest_leads(processes):
    up = [p for p in processes if not p.crashed]
    return all(p.leader == up[-1].me for p in up)

band: show = electing, leader
leader: show = leader == me
role: show = "electing | 选举中" if electing else None
chinese: show = {
    "election": "选举", "ok": "回应", "coordinator": "宣布当选", "silence": "等待超时",
    "no_answer": "无人回应", "heartbeat": "心跳", "leader": "领导者", "electing": "选举中",
}
