# Raft: the leader's log becomes everybody's. The paper sends what is missing, this sends all. | Raft：领导者的日志成为大家的日志。论文只发送缺少的部分，这里每次全部发送。
term: disk = 0
voted_for: disk = None
log: disk = []                     # entries: the term and the value | 条目：任期和值
delivered: disk = 0                # how many of them are committed | 其中已提交的条数
leader = None
votes = set()
stored = {}                        # how many entries the others have | 其他进程各有多少条

def on_start():
    set_timer("election", 150, 300)

def on_command(value):             # nobody sends this: it is a button | 没有进程发送它，所以它是一个按钮
    if leader == me:
        log.append((term, value))
        on_beat()
    else:
        ignore("it is not the leader")

def on_election():                 # no leader was heard for so long | 这么久没有领导者的消息
    term += 1
    voted_for = me
    leader = None
    votes = {me}
    send(others, "request", term, newest())
    set_timer("election", 150, 300)

def newest():                      # by this, logs are compared | 用它来比较日志的新旧
    return (log[-1][0], len(log)) if log else (0, 0)

def on_request(sender, number, theirs):
    catch_up(number)
    if number == term and voted_for in [None, sender] and theirs >= newest():
        voted_for = sender
        send(sender, "vote", term)
        set_timer("election", 150, 300)

def on_vote(sender, number):
    catch_up(number)
    if number == term and leader is None:
        votes.add(sender)
        if len(votes) >= majority:
            leader = me
            stored = {p: 0 for p in others}
            on_beat()

def on_beat():
    if leader == me:
        send(others, "append", term, log, delivered)
        set_timer("beat", 50)
        set_timer("election", 150, 300)

def on_append(sender, number, entries, committed):
    catch_up(number)
    if number == term:
        leader = sender
        set_timer("election", 150, 300)
        if log[:len(entries)] != entries:
            log = entries
        send(sender, "stored", term, len(entries))
        commit(min(committed, len(entries)))

def on_stored(sender, number, length):
    catch_up(number)
    if number == term and leader == me:
        stored[sender] = max(stored[sender], length)
        lengths = sorted([len(log)] + list(stored.values()))
        common = lengths[n - majority]     # a majority has so many | 多数进程至少有这么多条
        if common > 0 and log[common - 1][0] == term:
            commit(common)

def commit(length):
    for entry in log[delivered:length]:
        delivered += 1
        deliver(entry[1])

def catch_up(number):              # a higher term begins everything anew | 更高的任期让一切重新开始
    if number > term:
        term = number
        voted_for = None
        leader = None

def never_two_leaders_in_a_term(processes):
    terms = [p.term for p in processes if p.leader == p.me]
    return len(terms) > len(set(terms))

leader: show = leader == me
badge: show = f"term {term} | 任期 {term}"
log: show = log
commit: show = delivered
