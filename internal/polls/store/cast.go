package store

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// Cast stores a batch of ballots in one transaction; each is accepted or refused on its own, and a paper ballot is
// always refused because it needs double entry. After a database error none is stored, and each result has that error.
func (w *Writer) Cast(ctx context.Context, casts []ballot.Cast, clock func(time.Time) time.Time) []ballot.Accepted {
	ends := make([]ballot.Accepted, len(casts))
	// The first attempt does not look up the request of a voter's first ballot, which is slow until PostgreSQL has
	// statistics of a new poll. If another voter used that request, the ledger's unique key fails the attempt, and the
	// second one refuses the ballot.
	hopeful := true

	cast := func(script *db.Script) error {
		b, err := w.lockBallots(script, casts, clock, hopeful)
		if err != nil {
			return err
		}
		for i, c := range casts {
			ends[i] = ballot.Accepted{}
			if c.Channel == ballot.Paper {
				ends[i].Err = db.Invalid(ballot.CodeSheet, "纸质表决票须由两人分别录入")
				continue
			}
			ends[i].Receipt, ends[i].Err = b.cast(c)
		}
		return b.save()
	}

	err := w.db.Script(ctx, cast)
	if err != nil && !errors.Is(err, db.ErrRows) {
		hopeful = false
		err = w.db.Script(ctx, cast)
	}
	if err != nil {
		for i := range ends {
			ends[i] = ballot.Accepted{Err: err}
		}
	}

	return ends
}

// ballotTx is the state of a transaction that casts ballots: the locked polls with their pending changes,
// and the attachments.
type ballotTx struct {
	script      *db.Script
	order       []string
	polls       map[string]*pollBallots
	attachments lockedAttachments
}

// pollBallots is the state of one locked poll in a ballotTx.
type pollBallots struct {
	row          pollRow
	people       rolls.Roll
	terms        ballot.Terms
	at           time.Time
	voters       map[string]*voterRow
	before       map[string]int             // n of a voter whose ballot has changed, before this transaction
	accepted     map[string]leafRow         // keyed by request
	agents       map[string]map[string]bool // whom an agent represents, by ballot.AgentKey
	agentNames   map[string][]string        // the names of the agents that are written as voters' numbers
	onSignedList map[string]bool            // voters whose door ballot is backed by a signed list
	trackers     map[string]string          // the trackers of current ballots, by voter: see loadTrackers
	leaves       []leafRow
	changed      []string           // voters, in the order of their first change
	sums         map[string]*sumRow // what is added, by building
}

// cast validates one ballot, queues its changes for save and returns its receipt. A repeated request gets
// the earlier receipt.
func (b *ballotTx) cast(c ballot.Cast) (ballot.Receipt, error) {
	p, ok := b.polls[c.Number]
	if !ok {
		return ballot.Receipt{}, errNoPoll(c.Number)
	}
	if old, ok := p.accepted[c.Request]; ok {
		return old.replayReceipt(p.people, c)
	}
	if err := checkAttestation(c); err != nil {
		return ballot.Receipt{}, err
	}

	v, err := p.checkBallot(c, p.row.checkVotingWindow(p.at))
	if err != nil {
		return ballot.Receipt{}, err
	}
	if err := b.attachments.checkUsable(c); err != nil {
		return ballot.Receipt{}, err
	}

	b.attachments.attachToCase(c)
	return p.accept(v, c)
}

// replayReceipt returns the receipt of leaf r for a repeated request, even after the close. It refuses
// if c differs from r.
func (r leafRow) replayReceipt(people rolls.Roll, c ballot.Cast) (ballot.Receipt, error) {
	agent, err := people.DecryptAgent(r.Proxy)
	if err != nil {
		return ballot.Receipt{}, err
	}
	if r.Voter != c.Voter || r.Choice != string(c.Choice) || r.Channel != string(c.Channel) ||
		agent != strings.TrimSpace(c.Proxy) {
		return ballot.Receipt{}, db.Conflict(ballot.CodeAgain, "该请求编号已用于其他表决票，请更换编号")
	}
	return r.receipt()
}

// checkBallot checks a ballot's fields, voter, right to replace an earlier ballot and proxy, and returns the voter
// or a refusal. untimely is the caller's refusal of a ballot outside the voting window, or nil; it is returned if
// the fields are valid.
func (p *pollBallots) checkBallot(c ballot.Cast, untimely error) (*voterRow, error) {
	if err := validateCast(c); err != nil {
		return nil, err
	}
	if untimely != nil {
		return nil, untimely
	}
	v, ok := p.voters[c.Voter]
	if !ok {
		return nil, errNoVoter(c.Voter)
	}
	if err := p.checkReplacement(v, c); err != nil {
		return nil, err
	}
	return v, p.checkProxy(c)
}

// validateCast refuses a ballot with an unstorable text, no idempotency key, or an unknown choice or channel.
func validateCast(c ballot.Cast) error {
	texts := []string{c.Request, c.Proxy, c.Signed, c.Again, c.By.Name, c.Second.Name}
	if err := db.CheckText(append(texts, c.Files...)...); err != nil {
		return err
	}
	switch {
	case c.Request == "":
		return db.Invalid(ballot.CodeAgain, "缺少请求编号")
	case !c.Choice.Valid():
		return db.Invalid(ballot.CodeChoice, "表决意见 %.20q 无效：应为同意、不同意或弃权", c.Choice)
	case c.Channel.Label() == "":
		return db.Invalid(ballot.CodeChoice, "投票方式 %.20q 无效", c.Channel)
	}
	return nil
}

// checkAttestation requires two people for a paper ballot, a witness and a photo of the signed paper for a door
// ballot,
// and a mandate for either if it is cast by proxy.
func checkAttestation(c ballot.Cast) error {
	twoPeople := c.By.User != "" && c.Second.User != "" && c.By.User != c.Second.User
	switch {
	case c.Channel == ballot.Paper && !twoPeople:
		return db.Invalid(ballot.CodeSheet, "纸质表决票须由两人分别录入")
	case c.Channel == ballot.Door && (!twoPeople || len(c.Files) == 0):
		return db.Invalid(ballot.CodeSheet, "入户收票须有另一人见证，并附签名表决票的照片")
	}
	return checkMandate(c)
}

// checkMandate requires the written mandate of a paper or door ballot that is cast by proxy. The first file of a door
// ballot is its photo.
func checkMandate(c ballot.Cast) error {
	lacksFile := (c.Channel == ballot.Paper && len(c.Files) == 0) || (c.Channel == ballot.Door && len(c.Files) < 2)
	if lacksFile && strings.TrimSpace(c.Proxy) != "" {
		return db.Invalid(ballot.CodeProxy, "受托代投须附委托书")
	}
	return nil
}

// checkReplacement refuses a ballot that may not replace the voter's current one. For a web ballot see
// Terms.MayReviseOnWeb. A paper or door ballot replaces a web ballot, but without Terms.NeedsReceipt only with a signed
// list (签字清单). It replaces another of its kind only if that is entered again with a reason.
func (p *pollBallots) checkReplacement(v *voterRow, c ballot.Cast) error {
	if v.N == 0 {
		return nil
	}

	counts := ballot.Channel(v.Channel)
	isOnline := c.Channel == ballot.Web
	switch {
	case isOnline && p.terms.MayReviseOnWeb(counts, p.onSignedList[v.No]):
		return p.checkReceipt(c)
	case !isOnline && counts != ballot.Web && c.Again != "":
		return nil
	case counts != ballot.Web:
		return db.Conflict(ballot.CodeVoted, "第 %s 号已有%s表决票计入，不得重复投票。"+remedyOfMiscount, v.No, counts.Label())
	case isOnline:
		return db.Conflict(ballot.CodeVoted, "第 %s 号已有网上表决票计入，不得重复投票", v.No)
	case c.Signed == "" && !p.terms.NeedsReceipt():
		return db.Conflict(ballot.CodeVoted, "第 %s 号已在网上表决；以纸质票更正须附签字清单", v.No)
	}
	return nil
}

// checkReceipt refuses to change a web ballot without its receipt, if the poll needs that.
func (p *pollBallots) checkReceipt(c ballot.Cast) error {
	hasReceipt := c.Receipt != "" && c.Receipt == p.trackers[c.Voter]
	if hasReceipt || !p.terms.NeedsReceipt() {
		return nil
	}
	return db.Conflict(ballot.CodeNeedsReceipt,
		"第 %s 号已在网上表决，更改须凭最后一次的回执。回执丢失或非本人所投的，请交签名的纸质票替代", c.Voter)
}

// checkProxy refuses a proxy who is the voter, has an unknown voter number, or would represent over Terms.Proxies
// voters (domain: 潍坊, 3).
func (p *pollBallots) checkProxy(c ballot.Cast) error {
	agent := ballot.AgentKey(c.Proxy)
	switch {
	case agent == "":
		return nil
	case p.terms.Proxies == 0:
		return db.Conflict(ballot.CodeProxy, "本次表决不允许委托他人代投")
	case p.isSameAgent(agent, c.Voter):
		return db.Invalid(ballot.CodeProxy, "受托人不得为表决人本人。如为同名的其他人员，请在姓名后注明住址")
	case isEmptyOrDigits(agent) && p.voters[agent] == nil:
		return db.Invalid(ballot.CodeProxy, "受托人：清册中未找到第 %.20s 号", agent)
	}

	represented := p.representedBy(agent)
	if !represented[c.Voter] && int64(len(represented)) >= p.terms.Proxies {
		return db.Conflict(ballot.CodeProxy, "每人最多代 %d 户表决，该受托人已达上限。如为同名的其他人员，请在姓名后注明住址",
			p.terms.Proxies)
	}

	return nil
}

func isEmptyOrDigits(text string) bool { return strings.Trim(text, "0123456789") == "" }

// accept appends the ballot to the pending leaves, makes it the voter's current one and updates the running sums.
func (p *pollBallots) accept(v *voterRow, c ballot.Cast) (ballot.Receipt, error) {
	leaf, err := p.newLeaf(v, c)
	if err != nil {
		return ballot.Receipt{}, err
	}
	p.accepted[c.Request] = leaf
	p.leaves = append(p.leaves, leaf)
	p.row.Leaves++
	p.row.Ballots++
	p.row.LastAt = leaf.At

	if _, known := p.before[v.No]; !known {
		p.before[v.No] = v.N
		p.changed = append(p.changed, v.No)
	}
	switch {
	case v.N > 0:
		p.adjustSum(v, v.Choice, -1)
		*p.row.channelCounter(v.Channel)--
	case v.Signed:
		p.adjustSum(v, sumSigned, -1)
	}
	if v.Proxy != "" {
		delete(p.agents[ballot.AgentKey(v.Proxy)], v.No)
	}
	v.Choice = leaf.Choice
	v.Channel = leaf.Channel
	v.N = leaf.N
	v.Leaf = leaf.Idx
	v.Proxy = strings.TrimSpace(c.Proxy)
	p.onSignedList[v.No] = c.Signed != ""
	p.trackers[v.No] = leaf.Tracker
	p.adjustSum(v, v.Choice, 1)
	*p.row.channelCounter(v.Channel)++
	if agent := ballot.AgentKey(v.Proxy); agent != "" {
		p.addRepresented(agent, v.No)
	}
	return leaf.receipt()
}

// addRepresented notes that a proxy (agent) votes for a voter.
func (p *pollBallots) addRepresented(agent, voter string) {
	if p.agents[agent] == nil {
		p.agents[agent] = map[string]bool{}
	}
	p.agents[agent][voter] = true
}

// channelCounter returns the field that counts the current ballots of a channel.
func (r *pollRow) channelCounter(name string) *int64 {
	switch ballot.Channel(name) {
	case ballot.Paper:
		return &r.Paper
	case ballot.Door:
		return &r.Door
	}
	return &r.Web
}

// adjustSum adds a voter to the building's sum of a choice (sign 1), or subtracts the voter (sign -1).
func (p *pollBallots) adjustSum(v *voterRow, choice string, sign int64) {
	row, ok := p.sums[v.Building]
	if !ok {
		row = &sumRow{}
		p.sums[v.Building] = row
	}
	row.sumFor(choice).add(sign, v.weight())
}

// newLeaf returns the next ledger row for a voter's ballot. In a sealed vote it includes a new
// commitment to the choice.
func (p *pollBallots) newLeaf(v *voterRow, c ballot.Cast) (leafRow, error) {
	by, err := encodeActor(c.By)
	if err != nil {
		return leafRow{}, err
	}

	second, err := encodeActor(c.Second)
	if err != nil {
		return leafRow{}, err
	}
	files, err := db.Encode(append([]string{}, c.Files...))
	if err != nil {
		return leafRow{}, err
	}

	text := ballot.LeafText(p.row.Number, v.Pseudonym, v.N+1, c.Choice, v.weight(), c.Channel, p.at, p.terms.Rule.ID)
	sealed := ""
	if p.terms.Sealed {
		var salt string
		salt, sealed = ballot.Commit(p.row.Number, c.Choice)
		text = ballot.SaltLeaf(text, salt)
	}

	return leafRow{
		Poll:        p.row.Number,
		Idx:         p.row.Leaves,
		Kind:        leafBallot,
		Request:     c.Request,
		Voter:       v.No,
		N:           v.N + 1,
		Choice:      string(c.Choice),
		Channel:     string(c.Channel),
		At:          db.Micros(p.at),
		Text:        text,
		Tracker:     ballot.Tracker(text),
		Sealed:      sealed,
		ByActor:     by,
		SecondActor: second,
		Proxy:       p.people.EncryptAgent(strings.TrimSpace(c.Proxy)),
		SignedList:  c.Signed,
		Notice:      c.Notice,
		Files:       files,
	}, nil
}

// MarkSigned records that a voter signed for a ballot paper or opened the page with the code, and updates the running
// sums. It is idempotent, and refused after the close.
func (w *Writer) MarkSigned(ctx context.Context, number, voter string, clock func(time.Time) time.Time) error {
	old, err := loadVoterRow[voterRow](w.db.Read(ctx), number, voter)
	if err == nil && old.Signed {
		return nil // every further look at the page: no lock
	}
	return w.db.Script(ctx, func(script *db.Script) error {
		tx := script.TX
		row, err := lockPoll(tx, number)
		if err != nil {
			return err
		}

		now, err := w.db.Clock(tx, clock)
		if err != nil {
			return err
		}
		err = row.checkVotingWindow(row.notBeforeLastLeaf(now))
		if err != nil && row.State != string(ballot.Preparing) && db.Micros(now) >= row.Opens {
			return err // paper ballots are handed out, and signed for, before the window too
		}

		v, err := loadVoterRow[voterRow](tx, number, voter)
		if err != nil || v.Signed {
			return err
		}
		err = tx.Model(&voterRow{}).Where("poll = ? AND no = ?", number, voter).Update("signed", true).Error
		if err != nil {
			return fmt.Errorf("mark the voter: %w", err)
		}
		if v.N > 0 {
			return nil
		}

		p := pollBallots{row: row, sums: map[string]*sumRow{}}
		p.adjustSum(&v, sumSigned, 1)
		return p.saveSums(script)
	})
}

// remedyOfMiscount says what to do about a paper ballot that two people have entered wrongly.
const remedyOfMiscount = "计入内容与原票不符的，开票前可写明原因重新录入；开票后" + remedyByObjection

// remedyByObjection is the only remedy after the count.
const remedyByObjection = "请在异议期内登记为对结果的异议；异议成立的，票数不作更改，由街道决定结果有效或表决无效"
