# Write this yourself: everybody delivers the messages in the same order. | 自己动手：大家按同样的顺序交付消息。
links: assume = "fifo", "reliable"
crashes: assume = 0
clock = 0
said = 0                           # how many messages it has broadcast | 自己广播过多少条消息
delivered = []

def on_say(value):                 # nobody sends this: it is a button | 没有进程发送它，所以它是一个按钮
    said += 1
    clock += 1
    send(everyone, "message", clock, value)

def on_message(sender, number, value):
    clock = max(clock, number) + 1
    delivered.append(value)        # Could something earlier still follow? | 还会有更早的消息吗？
    deliver(value)

def eventually_all_delivered(processes):
    total = sum(p.said for p in processes)
    if total == 0:                 # nothing happens before a broadcast | 第一次广播之前不会有任何事件
        return all(p.clock == 0 for p in processes)
    return all(len(p.delivered) == total for p in processes)
