# Write this yourself: at most one leader a term, whatever crashes. | 自己动手：无论谁崩溃，一个任期都最多有一个领导者。
term: disk = 0
leader = None
votes = set()

def on_start():
    set_timer("election", 150, 300)

def on_election():                 # no leader was heard for so long | 这么久没有领导者的消息
    term += 1
    leader = None
    votes = {me}
    send(others, "request", term)
    set_timer("election", 150, 300)

def on_request(sender, number):
    catch_up(number)
    if number == term:             # May it vote for everybody who asks? | 谁来请求，都可以投票给它吗？
        send(sender, "vote", term)
        set_timer("election", 150, 300)

def on_vote(sender, number):
    catch_up(number)
    if number == term and leader is None:
        votes.add(sender)
        if len(votes) >= majority:
            leader = me
            cancel_timer("election")
            on_beat()

def on_beat():
    if leader == me:
        send(others, "heartbeat", term)
        set_timer("beat", 50)

def on_heartbeat(sender, number):
    catch_up(number)
    if number == term:
        leader = sender
        set_timer("election", 150, 300)

def catch_up(number):              # a higher term begins everything anew | 更高的任期让一切重新开始
    if number > term:
        term = number
        leader = None

def never_two_leaders_in_a_term(processes):
    terms = [p.term for p in processes if p.leader == p.me]
    return len(terms) > len(set(terms))

def eventually_a_leader(processes):
    return any(p.leader == p.me for p in processes)
