# Total order by clocks: deliver once nothing earlier can follow. Links keep their order. | 用时钟排出全序：不会再有更早的消息时才交付。链路保持先后顺序。
links: assume = "fifo", "reliable"
crashes: assume = 0
clock = 0
said = 0                           # how many messages it has broadcast | 自己广播过多少条消息
waiting = []                       # messages as (number, sender, value) | 消息：（编号，发送者，值）
heard = {}                         # the last number from each process | 每个进程最近的编号
delivered = []

def on_say(value):                 # nobody sends this: it is a button | 没有进程发送它，所以它是一个按钮
    said += 1
    clock += 1
    waiting.append((clock, me, value))
    send(others, "message", clock, value)

def on_message(sender, number, value):
    waiting.append((number, sender, value))
    hear(sender, number)
    send(others, "answer", clock)  # so that they need not wait for this process | 免得它们一直等这个进程

def on_answer(sender, number):
    hear(sender, number)

def hear(sender, number):
    clock = max(clock, number) + 1
    heard[sender] = number
    for first in sorted(waiting):
        if all(heard.get(p, 0) >= first[0] for p in others):
            waiting.remove(first)
            delivered.append(first[2])
            deliver(first[2])

def eventually_all_delivered(processes):
    total = sum(p.said for p in processes)
    if total == 0:                 # nothing happens before a broadcast | 第一次广播之前不会有任何事件
        return all(p.clock == 0 for p in processes)
    return all(len(p.delivered) == total for p in processes)
