package store

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
)

// A poll's ledger is the append-only log of its ballots, stored as the leaves of a Merkle tree. This file has the row
// of a leaf, and takes the locks under which ballots are appended.

// leafRow is one leaf of a poll's ledger: a ballot, or the close.
type leafRow struct {
	Poll        string `gorm:"primaryKey"`
	Idx         int64  `gorm:"primaryKey;autoIncrement:false"`
	Kind        string
	Request     string
	Voter       string
	N           int
	Choice      string
	Channel     string
	At          int64
	Text        string
	Tracker     string
	Sealed      string // set only in a sealed poll: see ballot.Commit
	ByActor     string
	SecondActor string
	Proxy       string
	SignedList  string
	Notice      int
	Files       string
}

func (leafRow) TableName() string { return "poll_leaves" }

const (
	leafBallot = "ballot"
	leafClose  = "close"
)

func (r leafRow) receipt() (ballot.Receipt, error) {
	return ballot.Receipt{
		Number:       r.Poll,
		Tracker:      r.Tracker,
		Index:        r.Idx,
		Leaf:         r.Text,
		N:            r.N,
		Choice:       ballot.Choice(r.Choice),
		Channel:      ballot.Channel(r.Channel),
		At:           db.Moment(r.At),
		Replaces:     r.N > 1,
		OnSignedList: r.SignedList != "",
	}, nil
}

// lockBallots locks the ballots' polls, in the order of their numbers, and their attachments, and loads what validation
// needs. Unknown polls are left out. It reads the clock after locking, so a ballot that waited for the lock beyond the
// close is late. hopeful skips the search for a repeated request if the voter has no ballot yet.
func (w *Writer) lockBallots(
	script *db.Script, casts []ballot.Cast, clock func(time.Time) time.Time, hopeful bool,
) (*ballotTx, error) {
	tx := script.TX
	b := &ballotTx{script: script, polls: map[string]*pollBallots{}}
	byPoll := map[string][]ballot.Cast{}
	for _, c := range casts {
		byPoll[c.Number] = append(byPoll[c.Number], c)
	}

	var rows []pollRow
	err := db.ForUpdate(tx).Where("number IN ?", slices.Sorted(maps.Keys(byPoll))).
		Order("number").Find(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("lock the polls: %w", err)
	}
	if len(rows) == 0 {
		return b, nil
	}

	now, err := w.db.Clock(tx, clock)
	if err != nil {
		return nil, err
	}
	if b.attachments, err = lockAttachments(tx, casts); err != nil {
		return nil, err
	}

	for _, row := range rows {
		p := &pollBallots{
			row:          row,
			at:           row.notBeforeLastLeaf(now),
			voters:       map[string]*voterRow{},
			before:       map[string]int{},
			accepted:     map[string]leafRow{},
			agentNames:   map[string][]string{},
			agents:       map[string]map[string]bool{},
			onSignedList: map[string]bool{},
			trackers:     map[string]string{},
			sums:         map[string]*sumRow{},
		}
		if p.people, err = w.rolls.Roll(tx, row.Number); err != nil {
			return nil, err
		}
		if p.terms, err = row.terms(); err != nil {
			return nil, err
		}

		if err := p.loadVoters(tx, byPoll[row.Number]); err != nil {
			return nil, err
		}
		if err := p.loadTrackers(tx, byPoll[row.Number]); err != nil {
			return nil, err
		}
		if err := p.loadAcceptedRequests(tx, byPoll[row.Number], hopeful); err != nil {
			return nil, err
		}

		b.order = append(b.order, row.Number)
		b.polls[row.Number] = p
	}

	return b, nil
}

// loadVoters loads the ballots' voters and proxies into p.voters, and also fills p.onSignedList and p.agents for them.
func (p *pollBallots) loadVoters(tx *gorm.DB, casts []ballot.Cast) error {
	var numbers, agents []string
	for _, c := range casts {
		numbers = append(numbers, c.Voter)
		if agent := ballot.AgentKey(c.Proxy); agent != "" {
			agents = append(agents, agent)
		}
	}

	var voters []voterRow
	err := tx.Where("poll = ? AND no IN ?", p.row.Number, db.Padded(append(numbers, agents...))).Find(&voters).Error
	if err != nil {
		return fmt.Errorf("read the voters: %w", err)
	}

	var atDoor []int64
	for i, v := range voters {
		if voters[i].Proxy, err = p.people.DecryptAgent(v.Proxy); err != nil {
			return err
		}
		p.voters[v.No] = &voters[i]
		if v.Channel == string(ballot.Door) {
			atDoor = append(atDoor, v.Leaf)
		}
	}

	if err := p.loadSignedListVoters(tx, atDoor); err != nil {
		return err
	}
	if len(agents) == 0 {
		return nil
	}

	if err := p.loadAgentNames(tx, numbers); err != nil { // a voter cannot be her own agent
		return err
	}
	return p.loadRepresented(tx, agents)
}

// loadTrackers loads into p.trackers the trackers of the current ballots of the voters whose casts present a receipt.
func (p *pollBallots) loadTrackers(tx *gorm.DB, casts []ballot.Cast) error {
	var current []int64
	for _, c := range casts {
		if v := p.voters[c.Voter]; c.Receipt != "" && v != nil && v.N > 0 {
			current = append(current, v.Leaf)
		}
	}
	if len(current) == 0 {
		return nil
	}

	var leaves []leafRow
	err := tx.Select("voter", "tracker").Where("poll = ? AND idx IN ?", p.row.Number, db.Padded(current)).
		Find(&leaves).Error
	for _, leaf := range leaves {
		p.trackers[leaf.Voter] = leaf.Tracker
	}
	return db.Wrap(err, "read the receipts")
}

// loadAcceptedRequests loads into p.accepted the leaves that have the idempotency keys of casts. If hopeful is true, it
// skips the casts of voters who have no ballot yet.
func (p *pollBallots) loadAcceptedRequests(tx *gorm.DB, casts []ballot.Cast, hopeful bool) error {
	var requests []string
	for _, c := range casts {
		if v := p.voters[c.Voter]; !hopeful || v == nil || v.N > 0 {
			requests = append(requests, c.Request)
		}
	}

	if len(requests) == 0 {
		return nil
	}
	var leaves []leafRow

	err := tx.Where("poll = ? AND kind = ? AND request IN ?", p.row.Number, leafBallot, db.Padded(requests)).
		Find(&leaves).Error
	if err != nil {
		return fmt.Errorf("read the ledger: %w", err)
	}

	for _, leaf := range leaves {
		p.accepted[leaf.Request] = leaf
	}
	return nil
}

// loadRepresented adds to p.agents the voters whom the given proxies represent. As spellings vary, it decrypts every
// proxy of the poll.
func (p *pollBallots) loadRepresented(tx *gorm.DB, agents []string) error {
	var spellings []string
	err := tx.Model(&voterRow{}).Where("poll = ? AND proxy <> ''", p.row.Number).
		Distinct().Pluck("proxy", &spellings).Error
	if err != nil {
		return fmt.Errorf("read who represents somebody: %w", err)
	}

	asked := map[string]string{} // agents by what is written of them
	for _, written := range spellings {
		name, err := p.people.DecryptAgent(written)
		if err != nil {
			return err
		}
		asked[written] = ballot.AgentKey(name)
	}

	if err := p.loadAgentNames(tx, slices.AppendSeq(slices.Clone(agents), maps.Values(asked))); err != nil {
		return err
	}
	maps.DeleteFunc(asked, func(_, stored string) bool {
		return !slices.ContainsFunc(agents, func(agent string) bool { return p.isSameAgent(agent, stored) })
	})
	if len(asked) == 0 {
		return nil
	}

	var represented []voterRow
	err = tx.Select("no", "proxy").
		Where("poll = ? AND proxy <> '' AND proxy IN ?", p.row.Number, slices.Sorted(maps.Keys(asked))).
		Find(&represented).Error
	if err != nil {
		return fmt.Errorf("read whom the agents represent: %w", err)
	}

	for _, v := range represented {
		p.addRepresented(asked[v.Proxy], v.No)
	}
	return nil
}

// loadSignedListVoters adds to p.onSignedList the voters whose ballots at the given ledger indexes have a
// signature list attached.
func (p *pollBallots) loadSignedListVoters(tx *gorm.DB, leaves []int64) error {
	if len(leaves) == 0 {
		return nil
	}
	var voters []string
	err := tx.Model(&leafRow{}).Where("poll = ? AND idx IN ? AND signed_list <> ''", p.row.Number, leaves).
		Pluck("voter", &voters).Error
	if err != nil {
		return fmt.Errorf("read the signed lists: %w", err)
	}
	for _, no := range voters {
		p.onSignedList[no] = true
	}
	return nil
}

const insertLeaves = `INSERT INTO poll_leaves (poll, idx, kind, request, voter, n, choice, channel, at, text, tracker, sealed, by_actor,
	second_actor, proxy, signed_list, notice, files) VALUES ?`

// values returns the row's columns in the order of insertLeaves.
func (r leafRow) values() []any {
	return []any{
		r.Poll, r.Idx, r.Kind, r.Request, r.Voter, r.N, r.Choice, r.Channel, r.At, r.Text, r.Tracker, r.Sealed,
		r.ByActor, r.SecondActor, r.Proxy, r.SignedList, r.Notice, r.Files,
	}
}

// save writes the accepted ballots, with a few statements for each poll.
func (b *ballotTx) save() error {
	if err := b.attachments.save(b.script.TX); err != nil {
		return err
	}
	for _, number := range b.order {
		p := b.polls[number]
		if len(p.leaves) == 0 {
			continue
		}
		if err := db.Insert(b.script, insertLeaves, p.leaves, leafRow.values); err != nil {
			return fmt.Errorf("append to the ledger: %w", err)
		}
		if err := p.saveVoters(b.script); err != nil {
			return err
		}
		if err := p.saveSums(b.script); err != nil {
			return err
		}

		err := b.script.Add(
			"UPDATE polls SET leaves = ?, ballots = ?, web = ?, paper = ?, door = ?, last_at = ? WHERE number = ?",
			p.row.Leaves, p.row.Ballots, p.row.Web, p.row.Paper, p.row.Door, p.row.LastAt, number,
		)
		if err != nil {
			return fmt.Errorf("advance the ledger: %w", err)
		}
	}
	return nil
}

// saveVoters updates each changed voter's current ballot. It fails if the stored version is not the one
// that was validated.
func (p *pollBallots) saveVoters(script *db.Script) error {
	for part := range db.Pieces(p.changed) {
		var values []any
		for _, no := range part {
			v := p.voters[no]
			values = append(values, no, v.Choice, v.Channel, v.N, v.Leaf, p.people.EncryptAgent(v.Proxy), p.before[no])
		}

		// Both databases name the columns of VALUES column1 to column7. The versions are compared by subtraction, so
		// that no index can be used for that comparison. Otherwise, with 37 or more rows, SQLite builds an index on
		// column7 and scans the whole roll.
		err := script.Change(
			len(part),
			`UPDATE poll_voters SET choice = v.column2, channel = v.column3, n = v.column4, leaf = v.column5,
			proxy = v.column6 FROM (VALUES `+
				db.Repeated("(?, ?, ?, CAST(? AS BIGINT), CAST(? AS BIGINT), ?, CAST(? AS BIGINT))", len(part))+`) v
			WHERE poll_voters.poll = ? AND poll_voters.no = v.column1 AND poll_voters.n - v.column7 = 0`,
			append(values, p.row.Number)...,
		)
		if err != nil {
			return fmt.Errorf("count the ballots: %w", err)
		}
	}
	return nil
}
