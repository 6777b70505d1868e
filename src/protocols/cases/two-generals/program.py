# A general attacks at dawn if he has received every message that he expects. | 将军收齐了应收的消息，才会在黎明进攻。
processes: assume = 2
links: assume = "lossy"
crashes: assume = 0
timers: assume = "on time"

one_more_ack: setting = False
send_thrice: setting = False
NORTH, SOUTH = 0, 1

plan = None
received = 0
is_dawn = False

def last_message():
    if one_more_ack:
        return 4
    return 3

def on_start():
    plan = "wait"
    set_timer("dawn", 1000)
    if me == NORTH:
        tell("propose", 1)

def tell(kind, number):
    send(others, kind, number)
    if send_thrice and number == last_message():
        set_timer(("resend", 1), 100)
        set_timer(("resend", 2), 200)

def on_resend(attempt):
    send(others, "ack", last_message())

def on_propose(sender, number):
    on_ack(sender, number)

def on_ack(sender, number):
    if number > received and not is_dawn:
        received = number
        if number >= last_message() - 1:
            plan = "attack"
        if number < last_message():
            tell("ack", number + 1)

def on_dawn():
    is_dawn = True

def never_alone(processes):
    """Both attack, or neither does | 要么都进攻，要么都不进攻"""
    attackers = sum(p.plan == "attack" and not p.crashed for p in processes)
    return attackers == 1 and all(p.is_dawn or p.crashed for p in processes)

title: show = "Two generals | 两将军问题"
name: show = ["North | 北军", "South | 南军"][me]
band: show = plan
chinese: show = {
    "propose": "提议", "ack": "确认", "resend": "重发", "dawn": "黎明",
    "plan": "计划", "wait": "按兵不动", "attack": "进攻", "received": "已收到",
    "is_dawn": "已到黎明", "number": "序号",
}
