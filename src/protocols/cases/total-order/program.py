# Total order: p0 numbers the messages, and everybody delivers them in this order. | 全序广播：p0 给消息编号，大家都按这个顺序交付。
links: assume = "reliable"
crashes: assume = "stop"           # a restarted p0 would reuse its numbers | p0 如果重启，会重复使用编号
last = 0                           # the last number that p0 gave | p0 给出的最后一个编号
waiting = {}                       # messages by their numbers | 按编号存放的消息
delivered = 0

def on_say(value):                 # nobody sends this: it is a button | 没有进程发送它，所以它是一个按钮
    send(0, "wish", value)

def on_wish(sender, value):
    last += 1
    send(everyone, "message", last, value)

def on_message(sender, number, value):
    waiting[number] = value
    for next in sorted(waiting):
        if next == delivered + 1:  # or else an earlier one is still missing | 否则还缺更早的消息
            delivered = next
            deliver(waiting.pop(next))

leader: show = me == 0
role: show = "sequencer | 定序者" if me == 0 else None
