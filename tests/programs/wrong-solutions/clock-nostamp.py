# Wrong: a receive event gets no timestamp.
clock: disk = 0

def on_start():
    set_timer("next", 10, 80)

def on_next():
    clock += 1
    stamp(clock)
    send(choice(others), "message", clock)
    set_timer("next", 10, 80)

def on_message(sender, number):
    clock = max(clock, number)
