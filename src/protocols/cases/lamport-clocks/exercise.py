# Write this yourself: what happened before has to get the smaller number. | 自己动手：让先发生的事件编号更小。
clock: disk = 0

def on_start():
    set_timer("next", 10, 80)

def on_next():
    clock += 1
    stamp(clock)
    send(choice(others), "message", clock)
    set_timer("next", 10, 80)

def on_message(sender, number):
    clock += 1                     # What does `number` say about this clock? | `number` 说明这个时钟该是多少？
    stamp(clock)
