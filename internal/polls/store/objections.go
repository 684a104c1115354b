package store

import (
	"cmp"
	"context"
	"fmt"
	"strconv"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/roll"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

type objectionRow struct {
	Poll     string `gorm:"primaryKey"`
	ID       string `gorm:"primaryKey"`
	N        int64
	About    string
	Answered bool
	Body     string
}

func (objectionRow) TableName() string { return "poll_objections" }

// What an objection is about.
const (
	aboutRoll   = "roll"
	aboutResult = "result"
)

// AddObjection stores and returns an objection. Until the roll is frozen, only the roll can be objected to. From then
// until the result is final, every objection is kept as one to the result, because nothing else can still change.
// An empty o.ID becomes the next serial number. For a known o.ID it returns the stored objection, or refuses if
// the contents differ.
func (w *Writer) AddObjection(ctx context.Context, number string, o ballot.Objection) (ballot.Objection, error) {
	// without an answer
	o = ballot.Objection{ID: o.ID, About: o.About, Who: o.Who, Line: o.Line, Text: o.Text, At: db.Clean(o.At)}
	if err := db.CheckText(o.ID, o.Who, o.Line, o.Text); err != nil {
		return o, err
	}
	if (o.About != aboutRoll && o.About != aboutResult) || o.Who == "" || o.Text == "" {
		return o, db.Invalid(ballot.CodeObjection, "请填写异议对象（清册或结果）、异议人和异议内容")
	}

	err := w.changePoll(ctx, number, func(tx *gorm.DB, p *pollRow) error {
		if o.ID != "" {
			old, found, err := w.loadObjection(tx, number, o.ID)
			if err != nil {
				return err
			}
			if found {
				return replayObjection(old, &o)
			}
		}

		poll, err := p.poll()
		isOver := poll.State == ballot.Final || poll.State == ballot.Void
		switch {
		case err != nil:
			return err
		case poll.TakesResultObjections():
			o.About = aboutResult
		case isOver && o.About == aboutRoll:
			return errRollFrozen(number)
		case isOver:
			return db.Conflict(ballot.CodeResult, "表决 %s 不在结果异议期内", number)
		case o.About == aboutResult:
			return db.Conflict(ballot.CodeResult, "表决 %s 的清册尚未确定，请登记为清册异议", number)
		}
		return w.insertObjection(tx, number, &o)
	})

	return o, err
}

// AddUpheldObjection stores an objection to the result together with its answer, so that the organiser cannot dismiss
// it. It does nothing if o.ID is known.
func (w *Writer) AddUpheldObjection(ctx context.Context, number string, o ballot.Objection) error {
	o.About, o.Upheld = aboutResult, true
	o.At = db.Clean(o.At)
	o.Answered = &o.At
	return w.changePoll(ctx, number, func(tx *gorm.DB, _ *pollRow) error {
		if _, found, err := w.loadObjection(tx, number, o.ID); found || err != nil {
			return err
		}
		return w.insertObjection(tx, number, &o)
	})
}

// insertObjection stores o as the poll's next objection. An empty o.ID becomes its serial number.
func (w *Writer) insertObjection(tx *gorm.DB, number string, o *ballot.Objection) error {
	var n int64
	if err := tx.Model(&objectionRow{}).Where("poll = ?", number).Count(&n).Error; err != nil {
		return fmt.Errorf("count objections: %w", err)
	}
	o.ID = cmp.Or(o.ID, strconv.FormatInt(n+1, 10))
	body, err := w.encryptObjection(tx, number, *o)
	if err != nil {
		return err
	}

	row := objectionRow{Poll: number, ID: o.ID, N: n + 1, About: o.About, Answered: o.Answered != nil, Body: body}
	return db.ErrorOf(tx.Create(&row), "keep the objection")
}

// replayObjection sets o to the objection stored under the same id, or refuses if their contents differ.
func replayObjection(old ballot.Objection, o *ballot.Objection) error {
	// An objection to a frozen roll was stored as one to the result.
	isAboutOther := old.About == aboutRoll && o.About == aboutResult
	if isAboutOther || old.Who != o.Who || old.Line != o.Line || old.Text != o.Text {
		return db.Conflict(ballot.CodeAgain, "编号为 %.40q 的异议已存在，且内容不同", o.ID)
	}
	*o = old
	return nil
}

// objectionLabel returns the label to which the encryption of an objection is bound.
func objectionLabel(id string) string { return "objection " + id }

func (w *Writer) encryptObjection(tx *gorm.DB, number string, o ballot.Objection) (string, error) {
	people, err := w.rolls.Roll(tx, number)
	if err != nil {
		return "", err
	}
	return people.Seal(objectionLabel(o.ID), o)
}

func (w *Writer) loadObjection(tx *gorm.DB, number, id string) (ballot.Objection, bool, error) {
	row, found, err := db.Optional[objectionRow](tx.Where("poll = ? AND id = ?", number, id), "the objection")
	if !found {
		return ballot.Objection{}, false, err
	}
	people, err := w.rolls.Roll(tx, number)
	if err != nil {
		return ballot.Objection{}, false, err
	}
	o, err := rolls.Open[ballot.Objection](people, objectionLabel(id), row.Body)
	return o, true, err
}

// AnswerObjection stores o's answer on the objection with o.ID. Repeating the answer changes nothing; another
// answer is refused.
func (w *Writer) AnswerObjection(ctx context.Context, number string, o ballot.Objection) error {
	if err := db.CheckText(o.Answer, o.By); err != nil {
		return err
	}
	if o.Answer == "" || o.By == "" || o.Answered == nil {
		return db.Invalid(ballot.CodeObjection, "须写明答复、答复人和时间")
	}
	return w.changePoll(ctx, number, func(tx *gorm.DB, _ *pollRow) error {
		old, found, err := w.loadObjection(tx, number, o.ID)
		switch {
		case err != nil:
			return err
		case !found:
			return db.NotFound(ballot.CodeObjection, "未找到编号为 %.40q 的异议", o.ID)
		case old.Answered != nil:
			first := roll.ObjectionAnswer{Answer: old.Answer, Upheld: old.Upheld}
			return first.Repeat(roll.ObjectionAnswer{Answer: o.Answer, Upheld: o.Upheld}, ballot.CodeObjection, "异议")
		}

		old.Answer = o.Answer
		old.Upheld = o.Upheld
		old.Answered = db.CleanPtr(o.Answered)
		old.By = o.By
		body, err := w.encryptObjection(tx, number, old)
		if err != nil {
			return err
		}

		result := tx.Model(&objectionRow{}).Where("poll = ? AND id = ?", number, o.ID).
			Updates(map[string]any{"answered": true, "body": body})
		return db.ErrorOf(result, "answer the objection")
	})
}

// Objections lists the objections about the roll or the result, oldest first. An empty about selects both.
func (r *Reader) Objections(ctx context.Context, number, about string) ([]ballot.Objection, error) {
	q := r.db.Read(ctx).Where("poll = ?", number)
	if about != "" {
		q = q.Where("about = ?", about)
	}
	people, err := r.rolls.Roll(r.db.Read(ctx), number)
	if err != nil {
		return nil, err
	}
	return db.List(q.Order("n"), "objections", func(row objectionRow) (ballot.Objection, error) {
		return rolls.Open[ballot.Objection](people, objectionLabel(row.ID), row.Body)
	})
}
