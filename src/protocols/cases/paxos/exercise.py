# Write this yourself: once a majority has accepted a value, no other one may be chosen. | 自己动手：多数进程接受了一个值以后，就不能再选定别的值。
proposers: setting = 2             # how many processes propose at once | 有多少个进程一开始就提出值
accepted: disk = (0, None)         # its last vote: the ballot and the value | 最近一次接受：轮次和值
ballot: disk = 0                   # the last ballot that it began | 自己最近发起的一轮
proposing = False                  # not on disk: a restart abandons the ballot | 不写入磁盘：重启后放弃原来的轮次
promises = {}
votes = set()

def on_start():
    if me < proposers:
        on_attempt()
    else:
        set_timer("attempt", 500, 900)

def on_attempt():
    if decided is None:
        propose(me + 1)
        ballot = (ballot // n + 1) * n + me
        proposing = True
        promises = {}
        votes = set()
        send(everyone, "prepare", ballot)
        set_timer("attempt", 200, 400)

def on_prepare(sender, number):
    send(sender, "promise", number, accepted)   # What does this promise for later? | 这对以后承诺了什么？

def on_promise(sender, number, vote):
    if proposing and number == ballot and len(promises) < majority:
        promises[sender] = vote
        if len(promises) == majority:
            last, value = max(promises.values())
            send(everyone, "accept", ballot, proposed if last == 0 else value)

def on_accept(sender, number, value):
    accepted = (number, value)     # May it accept everything? | 什么都可以接受吗？
    send(sender, "accepted", number, value)

def on_accepted(sender, number, value):
    if number == ballot:
        votes.add(sender)
        if len(votes) == majority:
            send(everyone, "chosen", value)

def on_chosen(sender, value):
    decide(value)
