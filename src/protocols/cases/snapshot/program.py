# A snapshot finds every coin, also those under way (Chandy and Lamport 1985). | 快照能找到每一枚硬币，包括在路上的（Chandy 与 Lamport，1985）。
links: assume = "reliable"  # it also needs FIFO links, which the run sets | 还需要 FIFO 链路，由运行的设置指定
crashes: assume = 0
money = 10
counted = None            # what it had when the snapshot reached it | 快照到达时它有多少
closed = set()            # whose channels are done | 哪些通道已记录完毕

def on_start():
    set_timer("pay", 10, 40)
    if me == 0:
        set_timer("snapshot", 90, 110)

def on_pay():
    if money > 0:
        money -= 1
        send(choice(others), "coin")
    set_timer("pay", 10, 40)

def on_snapshot():
    if counted is None:
        record()

def record():
    counted = money
    send(others, "marker")            # before any other coin | 在其他硬币之前

def on_coin(sender):
    money += 1
    if counted is not None and sender not in closed:
        counted += 1                  # it was under way | 它当时在路上

def on_marker(sender):
    if counted is None:
        record()
    closed.add(sender)

def never_miscounted(processes):
    is_done = all(len(p.closed) == n - 1 for p in processes)
    return is_done and sum(p.counted for p in processes) != 10 * n
