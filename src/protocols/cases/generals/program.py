# The oral message algorithm OM(1) of Lamport, Shostak | Lamport、Shostak 和 Pease 的口头消息算法 OM(1)，
# and Pease, 1982. p0 is the commander. 1 means attack, | 1982。p0 是司令。1 表示进攻，
# and 0 retreat. Try it with three processes. | 0 表示撤退。可以改成三个进程试试。
processes: assume = 4
links: assume = "reliable"
crashes: assume = 0
timers: assume = "on time"
byzantine: assume = 1

attack: setting = True
count_commander: setting = True  # in the vote | 表决时计入司令的命令
heard = {}  # the order according to each general | 每位将军所说的命令

def on_start():
    if me == 0:
        propose(1 if attack else 0)
        send(others, "order", proposed)
        decide(proposed)
    else:
        set_timer("first_round", 200)

def on_order(sender, value):  # only p0's first order counts | 只认 p0 的第一条命令
    if sender == 0 and 0 not in heard:
        heard[0] = 1 if value == 1 else 0

def on_first_round():  # a missing order means retreat | 没有收到命令就按撤退处理
    heard[0] = heard.get(0, 0)
    send([p for p in others if p != 0], "relay", heard[0])
    set_timer("second_round", 200)

def on_relay(sender, value):
    if sender != 0:
        heard[sender] = 1 if value == 1 else 0

def on_second_round():  # attack needs a majority | 过半数才进攻
    votes = [heard.get(p, 0) for p in others if p != 0]
    if count_commander:
        votes.append(heard.get(0, 0))
    decide(1 if 2 * sum(votes) > len(votes) else 0)

band: show = heard
leader: show = me == 0
role: show = "commander | 司令" if me == 0 else "lieutenant | 副官"
badge: show = {0: "0: retreat | 0：撤退", 1: "1: attack | 1：进攻"}.get(heard.get(0, proposed))
chinese: show = {
    "order": "命令", "relay": "转告", "first_round": "第一轮", "second_round": "第二轮",
}
