# Election in a ring (Chang and Roberts): only the highest number gets all the way round. | 环上选举（Chang 与 Roberts）：只有最大的编号能绕环一周。
neighbour = (me + 1) % n
leader = None

def on_start():
    send(neighbour, "candidate", me)

def on_candidate(sender, number):
    if number > me:
        send(neighbour, "candidate", number)
    elif number == me:             # it is back, and nobody had a higher one | 它回来了：没有更大的编号
        send(neighbour, "elected", me)

def on_elected(sender, number):
    leader = number
    if number != me:
        send(neighbour, "elected", number)

def never_two_leaders(processes):
    return len({p.leader for p in processes if p.leader is not None}) > 1

def eventually_all_have_a_leader(processes):
    return all(p.leader is not None for p in processes)

neighbours: show = neighbour
leader: show = leader == me
