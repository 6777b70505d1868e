# Mutual exclusion, 1981. A process enters once all | 1981 年的互斥算法。进程收到其他所有进程的
# others have replied to its request. | 回复后进入临界区。
processes: assume = 3
links: assume = "reliable"
crashes: assume = 0

advance_clock: setting = True  # on each request | 每收到请求就推进时钟
state = "idle"
clock = 0
ticket = None  # the timestamp of its own request | 自己请求的时间戳
replies = set()
deferred = set()

def on_start():
    set_timer("want", 10, 100)

def on_want():
    state = "waiting"
    ticket = clock + 1
    send(others, "request", ticket)

def on_request(sender, timestamp):
    if advance_clock:
        clock = max(clock, timestamp)
    is_first = state == "waiting" and (ticket, me) < (timestamp, sender)
    if state == "inside" or is_first:
        deferred.add(sender)
    else:
        send(sender, "reply")

def on_reply(sender):
    replies.add(sender)
    if len(replies) == n - 1:
        state = "inside"
        set_timer("leave", 50)

def on_leave():
    state = "done"
    send(deferred, "reply")
    deferred = set()

def never_two_inside(processes):
    return sum(p.state == "inside" for p in processes) > 1

def eventually_all_are_done(processes):
    return all(p.state == "done" for p in processes)

band: show = state, ticket
leader: show = state == "inside"
chinese: show = {
    "request": "请求", "reply": "同意", "want": "申请进入", "leave": "离开", "state": "状态",
    "idle": "空闲", "waiting": "等待中", "inside": "在临界区", "done": "已完成", "clock": "时钟",
    "ticket": "时间戳", "timestamp": "时间戳", "replies": "回复", "deferred": "推迟回复",
}
