# A node that hears a rumour passes it on to a random peer, once. | 节点听到消息后，随机转告一个节点，只转告一次。
processes: assume = 4
links: assume = "reliable"
crashes: assume = 0
timers: assume = "on time"

anti_entropy: setting = False
tell_two: setting = False

known = set()

def on_start():
    if me == 0:
        on_rumour(me, "news")
    if anti_entropy:
        set_timer("exchange", 1000)

def on_rumour(sender, item):
    if item in known:
        ignore("old news | 早已知道")
        return
    known.add(item)
    if tell_two:
        send(sample(others, 2), "rumour", item)
    else:
        send(choice(others), "rumour", item)

def on_exchange():
    send((me + 1) % n, "state", known)
    set_timer("exchange", 1000)

def on_state(sender, items):
    known |= items

def eventually_all_know(processes):
    """Every node hears the news | 每个节点都得知消息"""
    return all("news" in p.known for p in processes)

title: show = "Gossip"
name: show = ["Node A | 节点 A", "Node B | 节点 B", "Node C | 节点 C", "Node D | 节点 D"][me]
band: show = known
chinese: show = {
    "rumour": "转告", "state": "状态", "exchange": "交换", "known": "已知", "news": "消息",
    "item": "内容", "items": "内容",
}
