# If one correct process delivers a message, all do, | 只要一个正确进程交付了消息，所有正确进程都会交付，
# even if its sender crashes while sending it. | 即使发送者在发送途中崩溃。
processes: assume = 4
links: assume = "reliable"
crashes: assume = 2, "stop"
problem: assume = "reliable broadcast"

relay: setting = True
seen = set()

def on_start():
    if me == 0:
        submit("hello")
        on_data(me, me, "hello")

def on_data(sender, origin, text):
    if (origin, text) in seen:
        return
    seen.add((origin, text))
    if relay or sender == origin:
        send(others, "data", origin, text)
    deliver(text)

role: show = "sender | 发送方" if me == 0 else None
chinese: show = {
    "data": "消息", "seen": "已收到", "origin": "来源", "text": "内容", "hello": "你好",
}
