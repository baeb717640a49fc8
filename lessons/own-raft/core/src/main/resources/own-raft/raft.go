// Your Raft. Fill in the functions with a TODO, and test them with: exercise run raft
//
// The lab calls this program once for each step of each node. It passes the node's state and one
// input, and gets the new state and the messages to send. So use no global variable, clock,
// goroutine or random number. Go visits the keys of a map in random order: loop over Peers instead.
// To debug, use fmt.Fprintln(os.Stderr, value); a failed run shows that output.
//
// Indexes begin at 1, as in the paper. The lab runs and restarts the timers. The whole contract is
// in the folder where the lab is installed: lessons/docs/raft-contract.md.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
)

// Entry is one entry of the log. The lab stores the bytes that belong to its ID.
type Entry struct {
	Term int   `json:"term"`
	ID   int64 `json:"id"`
}

// Saved survives a restart, and has exactly these fields.
type Saved struct {
	Term     int     `json:"term"`
	VotedFor string  `json:"votedFor"` // "" for no vote
	Log      []Entry `json:"log"`      // entry 1 is Log[0]
}

// Memory is cleared by a restart. You can add fields; their names must begin with a capital letter.
type Memory struct {
	Role        string          `json:"role"` // "follower", "candidate" or "leader"
	CommitIndex int             `json:"commitIndex"`
	Votes       map[string]bool `json:"votes,omitempty"`
	NextIndex   map[string]int  `json:"nextIndex,omitempty"`
	MatchIndex  map[string]int  `json:"matchIndex,omitempty"`
}

// Message is a request or a reply. Each type uses some of the fields. You can add fields here, too.
type Message struct {
	Type string `json:"type"`
	From string `json:"from,omitempty"`
	To   string `json:"to"`
	Term int    `json:"term"`

	// RequestVote
	LastLogIndex int `json:"lastLogIndex"`
	LastLogTerm  int `json:"lastLogTerm"`

	// RequestVoteReply
	VoteGranted bool `json:"voteGranted"`

	// AppendEntries
	PrevLogIndex int     `json:"prevLogIndex"`
	PrevLogTerm  int     `json:"prevLogTerm"`
	Entries      []Entry `json:"entries"`
	LeaderCommit int     `json:"leaderCommit"`

	// AppendEntriesReply. It needs MatchIndex, because a reply does not name its request.
	Success    bool `json:"success"`
	MatchIndex int  `json:"matchIndex"`
}

// Node is one step of one node. Only Saved and Memory reach its next step.
type Node struct {
	Name     string
	Peers    []string
	Majority int
	Saved
	Memory
	outbox []Message
}

// send adds the present term. Example: n.send(m.From, Message{Type: "RequestVoteReply", VoteGranted: true})
func (n *Node) send(to string, m Message) {
	m.To, m.Term = to, n.Term
	m.Entries = append([]Entry{}, m.Entries...)
	n.outbox = append(n.outbox, m)
}

// termAt returns the term of an entry, or 0 if the log has no such entry.
func (n *Node) termAt(index int) int {
	if index < 1 || index > len(n.Log) {
		return 0
	}
	return n.Log[index-1].Term
}

// onTimeout runs when a follower or candidate has heard no leader for an election timeout.
func (n *Node) onTimeout() {
	// TODO stage 1: start an election
}

// onHeartbeat runs when the leader's heartbeat interval has passed.
func (n *Node) onHeartbeat() {
	// TODO stage 1: send AppendEntries to each peer; stage 2: with the entries that it lacks
}

// onProposal runs when a client asks the leader to append an entry with this id.
func (n *Node) onProposal(id int64) {
	// TODO stage 2: append the entry, and send it
}

// onAnyMessage runs for every request and reply, before the function for its type.
func (n *Node) onAnyMessage(m Message) {
	// TODO stage 1: follow a higher term
}

// onRequestVote runs when a candidate asks for this node's vote.
func (n *Node) onRequestVote(m Message) {
	// TODO stage 1: grant or refuse the vote; stage 3: compare the logs
}

// onRequestVoteReply runs when a voter has answered.
func (n *Node) onRequestVoteReply(m Message) {
	// TODO stage 1: count the vote; stage 2: a new leader resets NextIndex and MatchIndex
}

// onAppendEntries runs when a leader sends entries, or none as a heartbeat.
func (n *Node) onAppendEntries(m Message) {
	// TODO stage 1: follow the leader; stage 2: check, store and reply; stage 3: commit
}

// onAppendEntriesReply runs when a follower has answered.
func (n *Node) onAppendEntriesReply(m Message) {
	// TODO stage 2: update NextIndex and MatchIndex; stage 3: commit
}

// You need not change the rest of this file.

// MarshalJSON writes no vote as null, and an empty log as a list.
func (s Saved) MarshalJSON() ([]byte, error) {
	fields := map[string]any{"term": s.Term, "votedFor": nil, "log": append([]Entry{}, s.Log...)}
	if s.VotedFor != "" {
		fields["votedFor"] = s.VotedFor
	}
	return json.Marshal(fields)
}

type request struct {
	Node   string
	Nodes  []string
	Saved  Saved
	Memory Memory
	Input  struct {
		Message
		ID int64
	}
}

func step(r request) map[string]any {
	n := Node{Name: r.Node, Majority: len(r.Nodes)/2 + 1, Saved: r.Saved, Memory: r.Memory, outbox: []Message{}}
	for _, name := range r.Nodes {
		if name != n.Name {
			n.Peers = append(n.Peers, name)
		}
	}
	switch r.Input.Type {
	case "timeout":
		n.onTimeout()
	case "heartbeat":
		n.onHeartbeat()
	case "proposal":
		n.onProposal(r.Input.ID)
	default:
		n.onAnyMessage(r.Input.Message)
		map[string]func(Message){
			"RequestVote":        n.onRequestVote,
			"RequestVoteReply":   n.onRequestVoteReply,
			"AppendEntries":      n.onAppendEntries,
			"AppendEntriesReply": n.onAppendEntriesReply,
		}[r.Input.Type](r.Input.Message)
	}
	return map[string]any{"saved": n.Saved, "memory": n.Memory, "messages": n.outbox}
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		r := request{Memory: Memory{Votes: map[string]bool{}, NextIndex: map[string]int{}, MatchIndex: map[string]int{}}}
		err := in.Decode(&r)
		if err == io.EOF {
			return
		}
		if err == nil {
			err = out.Encode(step(r))
		}
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
	}
}
