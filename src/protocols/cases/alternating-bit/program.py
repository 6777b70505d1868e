# Bartlett, Scantlebury and Wilkinson, 1969. | Bartlett、Scantlebury 和 Wilkinson，1969。
# p0 sends a word to p1, one letter at a time. | p0 向 p1 发送一个单词，每次一个字母。
processes: assume = 2
links: assume = "fifo", "lossy", "duplicating"
crashes: assume = 0

check_bit: setting = True  # of each ack | 检查确认中的比特
WORD = ["b", "i", "t", "s"]
acknowledged = 0  # at the sender | 发送方使用
received = []     # at the receiver | 接收方使用

def on_start():
    if me == 0:
        on_transmit()

def on_transmit():
    if acknowledged < len(WORD):
        send(1, "data", acknowledged % 2, WORD[acknowledged])
        set_timer("transmit", 200)

def on_data(sender, bit, letter):
    if bit == len(received) % 2:
        received.append(letter)
    send(sender, "ack", bit)

def on_ack(sender, bit):
    if check_bit and bit != acknowledged % 2:
        return
    if acknowledged < len(WORD):
        acknowledged += 1
        cancel_timer("transmit")
        on_transmit()

def always_a_prefix(processes):
    got = processes[1].received
    return got == WORD[:len(got)]

def eventually_the_word_arrives(processes):
    return processes[1].received == WORD

role: show = "sender | 发送方" if me == 0 else "receiver | 接收方"
log: show = received if me == 1 else WORD
commit: show = len(received) if me == 1 else acknowledged
chinese: show = {
    "data": "数据", "ack": "确认", "transmit": "发送", "acknowledged": "已确认",
    "received": "已收到", "bit": "比特", "letter": "字母",
}
