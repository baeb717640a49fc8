// Raft from Figure 2 of the paper. These functions replace the empty ones of the Go skeleton.
package main

func (n *Node) replicate(peer string) {
	previous := n.NextIndex[peer] - 1
	n.send(peer, Message{Type: "AppendEntries", PrevLogIndex: previous, PrevLogTerm: n.termAt(previous),
		Entries: n.Log[previous:], LeaderCommit: n.CommitIndex})
}

func (n *Node) onTimeout() {
	n.Term++
	n.Role, n.VotedFor, n.Votes = "candidate", n.Name, map[string]bool{n.Name: true}
	for _, peer := range n.Peers {
		n.send(peer, Message{Type: "RequestVote", LastLogIndex: len(n.Log), LastLogTerm: n.termAt(len(n.Log))})
	}
}

func (n *Node) onHeartbeat() {
	for _, peer := range n.Peers {
		n.replicate(peer)
	}
}

func (n *Node) onProposal(id int64) {
	n.Log = append(n.Log, Entry{Term: n.Term, ID: id})
	n.onHeartbeat()
}

func (n *Node) onAnyMessage(m Message) {
	if m.Term > n.Term {
		n.Term, n.VotedFor, n.Role = m.Term, "", "follower"
	}
}

func (n *Node) onRequestVote(m Message) {
	lastTerm := n.termAt(len(n.Log))
	fresh := m.LastLogTerm > lastTerm || (m.LastLogTerm == lastTerm && m.LastLogIndex >= len(n.Log))
	granted := m.Term == n.Term && fresh && (n.VotedFor == "" || n.VotedFor == m.From)
	if granted {
		n.VotedFor = m.From
	}
	n.send(m.From, Message{Type: "RequestVoteReply", VoteGranted: granted})
}

func (n *Node) onRequestVoteReply(m Message) {
	if n.Role != "candidate" || m.Term != n.Term || !m.VoteGranted {
		return
	}
	n.Votes[m.From] = true
	if len(n.Votes) >= n.Majority {
		n.Role = "leader"
		for _, peer := range n.Peers {
			n.NextIndex[peer], n.MatchIndex[peer] = len(n.Log)+1, 0
		}
		n.onHeartbeat()
	}
}

func (n *Node) onAppendEntries(m Message) {
	if m.Term == n.Term {
		n.Role = "follower"
	}
	index := m.PrevLogIndex
	if m.Term != n.Term || index > len(n.Log) || n.termAt(index) != m.PrevLogTerm {
		n.send(m.From, Message{Type: "AppendEntriesReply"})
		return
	}
	for _, entry := range m.Entries {
		index++
		if n.termAt(index) != entry.Term {
			n.Log = append(n.Log[:index-1], entry)
		}
	}
	for n.CommitIndex < m.LeaderCommit && n.CommitIndex < index {
		n.CommitIndex++
	}
	n.send(m.From, Message{Type: "AppendEntriesReply", Success: true, MatchIndex: index})
}

func (n *Node) onAppendEntriesReply(m Message) {
	if n.Role != "leader" || m.Term != n.Term {
		return
	}
	if !m.Success {
		if n.NextIndex[m.From] > n.MatchIndex[m.From]+1 {
			n.NextIndex[m.From]--
		}
		n.replicate(m.From)
	} else if m.MatchIndex > n.MatchIndex[m.From] {
		n.MatchIndex[m.From], n.NextIndex[m.From] = m.MatchIndex, m.MatchIndex+1
		n.commit()
	}
}

func (n *Node) commit() {
	for index := n.CommitIndex + 1; index <= len(n.Log); index++ {
		copies := 1
		for _, peer := range n.Peers {
			if n.MatchIndex[peer] >= index {
				copies++
			}
		}
		if copies >= n.Majority && n.termAt(index) == n.Term {
			n.CommitIndex = index
		}
	}
}
