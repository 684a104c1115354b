package store

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
	"gongzhi/rules"
)

// pollRow stores a poll. Every write to the poll's data first locks this row.
type pollRow struct {
	Number    string `gorm:"primaryKey"`
	District  string
	Unit      string
	Terms     string
	Prepared  int64
	State     string
	Roll      int
	Frozen    bool
	Opens     int64
	Closes    int64
	Extended  int
	Heads     int64
	Area      int64
	Voters    int64
	Leaves    int64
	Ballots   int64 // leaves that are ballots
	Web       int64 // ballots that count
	Paper     int64
	Door      int64
	LastAt    int64
	Result    string
	Certified string
	Held      bool
	Gaps      int
	Anonymous bool
	// WithholdAreas is set where that was decided on the board. It is apart from Terms, which follow the case's form.
	WithholdAreas bool
	Exposure      string
	Entering      bool
	EntryUntil    int64 // 0: the ledger closed with the vote
	Days          string
	Canvassers    string
	Enterers      string
	SpotCheck     string
	StatedPaper   string
	WeighedPaper  int64
}

func (pollRow) TableName() string { return "polls" }

func (r pollRow) poll() (ballot.Poll, error) {
	terms, err := r.terms()
	if err != nil {
		return ballot.Poll{}, err
	}

	p := ballot.Poll{
		Terms:     terms,
		State:     ballot.PollState(r.State),
		Roll:      r.Roll,
		Frozen:    r.Frozen,
		Opens:     db.MomentPtr(r.Opens),
		Closes:    db.MomentPtr(r.Closes),
		Extended:  r.Extended,
		All:       rules.Weight{Heads: r.Heads, Area: r.Area},
		Voters:    r.Voters,
		Leaves:    r.Leaves,
		Held:      r.Held,
		Gaps:      r.Gaps,
		Anonymous: r.Anonymous,
		Entering:  r.Entering,
		ByReceipt: terms.NeedsReceipt(),

		WeighedPaper: r.WeighedPaper,
	}

	p.SpoiledAbstains = terms.CountsSpoiled()
	if r.EntryUntil != 0 {
		p.EntryUntil = db.MomentPtr(r.EntryUntil)
	}

	err = errors.Join(
		decodeOptional(r.Days, &p.Days),
		decodeOptional(r.Canvassers, &p.Canvassers),
		decodeOptional(r.Enterers, &p.Enterers),
		decodeOptional(r.Exposure, &p.Exposure),
		decodeOptional(r.Result, &p.Result),
		decodeOptional(r.Certified, &p.Imported),
		decodeOptional(r.SpotCheck, &p.SpotCheck),
		decodeOptional(r.StatedPaper, &p.StatedPaper),
	)
	if p.Result != nil && p.SpotCheck != nil {
		p.Result.Calls = p.SpotCheck.CountCalls()
	}
	return p, err
}

// decodeOptional decodes a JSON column into to, unless the column is empty.
func decodeOptional[T any](text string, to *T) (err error) {
	if text != "" {
		*to, err = db.Decode[T](text)
	}
	return err
}

func errNoPoll(number string) error {
	return db.NotFound(ballot.CodePoll, "未找到编号为 %.40q 的表决", number)
}

// PreparePoll creates the poll of a case. It is idempotent, and refuses if the poll exists with other terms.
func (w *Writer) PreparePoll(ctx context.Context, t ballot.Terms) error {
	if err := db.CheckText(t.Number, t.Title, t.Question, t.Estate); err != nil {
		return err
	}
	if t.Number == "" || t.Proxies < 0 {
		return db.Invalid(ballot.CodeTerms, "表决设置不完整：编号不得为空，代投人数不得为负数")
	}

	terms, err := db.Encode(t)
	if err != nil {
		return err
	}

	row := pollRow{
		Number:   t.Number,
		District: t.District,
		Unit:     t.Unit,
		Terms:    terms,
		Prepared: db.Micros(w.now()),
		State:    string(ballot.Preparing),
		Opens:    db.Never,
		Closes:   db.Never,
	}

	return w.db.Transaction(ctx, func(tx *gorm.DB) error {
		result := db.Once(tx, "number").Create(&row)
		if result.Error != nil {
			return fmt.Errorf("prepare the poll: %w", result.Error)
		}
		if result.RowsAffected == 1 {
			return nil
		}
		old, err := lockPoll(tx, t.Number)
		if err != nil {
			return err
		}
		if isSame, err := old.wasPreparedWith(t); isSame || err != nil {
			return err
		}
		return db.Conflict(ballot.CodeTerms, "表决 %s 的设置已公布，不得更改", t.Number)
	})
}

// CorrectPoll replaces the terms of a poll, as far as ballot.Poll.WithCorrected allows. A result that was entered for
// another platform or unit of counting is dropped, unless it has been counted. It is idempotent.
func (w *Writer) CorrectPoll(ctx context.Context, t ballot.Terms) error {
	if err := db.CheckText(t.Title, t.Question, t.Estate); err != nil {
		return err
	}
	return w.changePoll(ctx, t.Number, func(_ *gorm.DB, row *pollRow) error {
		p, err := row.poll()
		if err != nil {
			return err
		}
		right := p.WithCorrected(t)
		if right.Platform != p.Platform || right.Options != p.Options {
			row.Certified = ""
			row.WithholdAreas = row.WithholdAreas && ballot.Poll{Terms: right, State: p.State}.CheckWithhold() == nil
		}
		row.Terms, err = db.Encode(right)
		return err
	})
}

// lockPoll reads a poll's row and locks it until the transaction ends.
func lockPoll(tx *gorm.DB, number string) (pollRow, error) {
	return db.One[pollRow](db.ForUpdate(tx).Where("number = ?", number), "the poll", errNoPoll(number))
}

// changePoll runs f while the poll is locked, and saves what f changed of its row.
func (w *Writer) changePoll(ctx context.Context, number string, f func(tx *gorm.DB, p *pollRow) error) error {
	return w.changePollInScript(ctx, number, func(script *db.Script, p *pollRow) error { return f(script.TX, p) })
}

// changePollInScript is changePoll for an f that needs the transaction's db.Script, not only its gorm handle.
func (w *Writer) changePollInScript(
	ctx context.Context, number string, f func(script *db.Script, p *pollRow) error,
) error {
	return w.db.Script(ctx, func(script *db.Script) error {
		tx := script.TX
		p, err := lockPoll(tx, number)
		if err != nil {
			return err
		}
		before := p
		if err := f(script, &p); err != nil || p == before {
			return err
		}
		return db.ErrorOf(tx.Save(&p), "save the poll")
	})
}

// WithholdAreas stops a poll from publishing the floor area behind each choice. It is idempotent, and
// refused once announced.
func (w *Writer) WithholdAreas(ctx context.Context, number string) error {
	return w.changePoll(ctx, number, func(_ *gorm.DB, row *pollRow) error {
		p, err := row.poll()
		if err != nil || p.WithholdAreas {
			return err
		}
		if err := p.CheckWithhold(); err != nil {
			return err
		}
		row.WithholdAreas = true
		return nil
	})
}

// AnnouncePoll stores the announced voting window. In a version whose notice follows the roll, the roll must be frozen.
// Once the poll is open, it refuses another window.
func (w *Writer) AnnouncePoll(ctx context.Context, number string, opens, closes time.Time) error {
	from, to := db.Micros(db.Clean(opens)), db.Micros(db.Clean(closes))
	return w.changePoll(ctx, number, func(_ *gorm.DB, p *pollRow) error {
		terms, err := p.terms()
		switch {
		case err != nil:
			return err
		case p.Opens == from && (p.Closes == to || p.Extended > 0):
			return nil
		case p.State != string(ballot.Preparing):
			return db.Conflict(ballot.CodeTerms, "表决 %s 的投票时间已确定，不得更改", number)
		case !p.Frozen && terms.Has(polls.NoticeFollowsRoll):
			return db.Conflict(ballot.CodeRoll, "表决 %s 的清册尚未确定，无法公布投票时间", number)
		case to <= from:
			return db.Invalid(ballot.CodeTerms, "投票的截止时间须晚于开始时间")
		}
		p.Opens, p.Closes = from, to
		return nil
	})
}

// OpenPoll opens voting with the given window; the roll must be frozen. It is idempotent, also after an extension.
func (w *Writer) OpenPoll(ctx context.Context, number string, opens, closes time.Time) error {
	from, to := db.Micros(db.Clean(opens)), db.Micros(db.Clean(closes))
	return w.changePoll(ctx, number, func(_ *gorm.DB, p *pollRow) error {
		switch {
		case p.State != string(ballot.Preparing) && p.Opens == from && (p.Closes == to || p.Extended > 0):
			return nil
		case p.State != string(ballot.Preparing):
			return db.Conflict(ballot.CodeTerms, "表决 %s 的投票时间已确定，不得更改", number)
		case !p.Frozen:
			return db.Conflict(ballot.CodeRoll, "表决 %s 的清册尚未确定，无法开始投票", number)
		case to <= from:
			return db.Invalid(ballot.CodeTerms, "投票的截止时间须晚于开始时间")
		}
		p.State = string(ballot.Open)
		p.Opens = from
		p.Closes = to
		return nil
	})
}

// ExtendPoll moves the end of an open poll to closes. n numbers the extensions from 1; repeating an n changes nothing.
func (w *Writer) ExtendPoll(ctx context.Context, number string, n int, closes time.Time) error {
	to := db.Micros(db.Clean(closes))
	return w.changePoll(ctx, number, func(_ *gorm.DB, p *pollRow) error {
		switch {
		case n >= 1 && n <= p.Extended:
			return nil
		case p.State == string(ballot.Preparing):
			return db.Conflict(ballot.CodeNotOpen, "表决 %s 尚未开始，无法延期", number)
		case p.State != string(ballot.Open):
			return db.Conflict(ballot.CodeOver, "表决 %s 已截止，不得延期", number)
		case n != p.Extended+1:
			return db.Invalid(ballot.CodeTerms, "表决 %s 已延期 %d 次，无法作第 %d 次延期", number, p.Extended, n)
		case to <= p.Closes:
			return db.Invalid(ballot.CodeTerms, "延期后的截止时间须晚于原截止时间")
		}
		p.Extended, p.Closes = n, to
		return nil
	})
}

// VoidPoll voids a poll, and keeps its count if it has one. It refuses if the result is final.
func (w *Writer) VoidPoll(ctx context.Context, number string) error {
	return w.changePoll(ctx, number, func(_ *gorm.DB, p *pollRow) error {
		if p.State == string(ballot.Final) {
			return db.Conflict(ballot.CodeResult, "表决 %s 的结果已确定，不得作废", number)
		}
		p.State = string(ballot.Void)
		return nil
	})
}

// SaveResult stores the result and marks the poll as counted. It is idempotent, and refuses a different second result,
// or while ballots are taken. A result that no official platform has certified also needs a closed poll, and must match
// its roll version and ledger size.
func (w *Writer) SaveResult(ctx context.Context, number string, r ballot.Result) error {
	r.At = db.Clean(r.At)
	body, err := db.Encode(r)
	if err != nil {
		return err
	}

	return w.changePoll(ctx, number, func(_ *gorm.DB, p *pollRow) error {
		imported := p.Certified != ""
		switch {
		case p.Result == body:
			return nil
		case p.Result != "":
			return db.Conflict(ballot.CodeResult, "表决 %s 已有不同的结果，结果不可更改", number)
		case p.Entering, p.State != string(ballot.Closed) && !(imported && p.State == string(ballot.Preparing)):
			return db.Conflict(ballot.CodeResult, "表决 %s 尚未截止，无法公布结果", number)
		case !imported && (r.Roll != p.Roll || r.Leaves != p.Leaves):
			return db.Conflict(ballot.CodeResult, "结果所依据的清册（第 %d 版）或投票记录（%d 条）与表决 %s 不符",
				r.Roll, r.Leaves, number)
		}
		p.Result, p.State = body, string(ballot.Counted)
		return nil
	})
}

// FinishPoll ends the objection period (异议期) and makes the result final.
func (w *Writer) FinishPoll(ctx context.Context, number string) error {
	return w.changePoll(ctx, number, func(_ *gorm.DB, p *pollRow) error {
		if p.State != string(ballot.Counted) && p.State != string(ballot.Final) {
			return db.Conflict(ballot.CodeResult, "表决 %s 尚无结果", number)
		}
		p.State = string(ballot.Final)
		return nil
	})
}

// notBeforeLastLeaf returns the later of at and the last leaf's time, so that a ledger's times never run backwards.
func (r pollRow) notBeforeLastLeaf(at time.Time) time.Time {
	if db.Micros(at) < r.LastAt {
		return db.Moment(r.LastAt)
	}
	return at
}

// checkVotingWindow refuses unless the poll is open, voting is not suspended (r.Held), and r.Opens <= at < r.Closes.
func (r pollRow) checkVotingWindow(at time.Time) error {
	switch ballot.PollState(r.State) {
	case ballot.Preparing:
		return errNotOpen()
	case ballot.Open:
		if r.Held {
			return ballot.HeldError()
		}
		if db.Micros(at) < r.Opens {
			return errNotOpen()
		}
		if db.Micros(at) < r.Closes {
			return nil
		}
	}
	return errPollOver()
}

func (r pollRow) acceptsPaperBallots() bool {
	return ballot.Poll{State: ballot.PollState(r.State), Entering: r.Entering}.TakesPapers()
}

// checkEntryWindow refuses the entry of a paper ballot while voting is suspended, or if at is in neither the voting
// window nor the days for late entry. begun means that the ballot already has an entry; it may then be completed after
// those days, until the count.
func (r pollRow) checkEntryWindow(at time.Time, begun bool) error {
	switch {
	case r.isLedgerClosed():
		return db.Conflict(ballot.CodeOver, "已开票，无法继续录入。如有截止前收到的表决票，%s", remedyByObjection)
	case !r.Entering || !r.acceptsPaperBallots():
		return r.checkVotingWindow(at)
	case r.Held:
		return ballot.HeldError()
	case !begun && db.Micros(at) >= r.EntryUntil:
		return db.Conflict(ballot.CodeOver, "截止后的录入期限已过，该表决票无法计入。请登记为不计入并注明原因")
	}
	return nil
}

func errNotOpen() error { return db.Conflict(ballot.CodeNotOpen, "投票尚未开始") }

func errPollOver() error {
	return db.Conflict(ballot.CodeOver, "投票已截止，该表决票无法计入")
}

// terms decodes the poll's terms. They are not cached, because a process may serve many polls.
func (r pollRow) terms() (ballot.Terms, error) {
	t, err := db.Decode[ballot.Terms](r.Terms)
	t.WithholdAreas = t.WithholdAreas || r.WithholdAreas
	return t, err
}

// encodeActor returns an actor as JSON, or "" for the zero actor.
func encodeActor(a procedure.Actor) (string, error) {
	if a == (procedure.Actor{}) {
		return "", nil
	}
	return db.Encode(a)
}
