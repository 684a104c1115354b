package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// A paper ballot is one voter's ballot on paper, either handed in or collected at the door. This file stores what each
// of
// two people types from it, and casts the ballot once their entries agree.

type paperRow struct {
	Poll     string `gorm:"primaryKey"`
	Voter    string `gorm:"primaryKey"`
	State    string
	Late     bool
	Aside    bool // then State means nothing
	Restored bool // entered anew after it was set aside
	Body     string
}

func (paperRow) TableName() string { return "poll_sheets" }

func (r paperRow) encryptionLabel() string { return "sheet " + r.Voter }

// paperDoc is the stored form of a paper ballot. It adds the fields that the API does not return.
type paperDoc struct {
	ballot.PaperBallot
	FirstBy  procedure.Actor         `json:"first_by"`
	Signed   string                  `json:"signed"`   // the signed list
	Readings map[string]ballot.Entry `json:"readings"` // all entries ever made, by request
	// Prevails means that the paper ballot replaces a web ballot without a signed list.
	Prevails bool `json:"prevails,omitempty"`
	// Counted is the paper ballot as it was counted, while it is entered again. Its ballot stands until two entries
	// agree.
	Counted *paperDoc `json:"counted,omitempty"`
}

// replacesBallot reports whether the paper ballot, once complete, replaces a ballot that its voter already has.
func (doc *paperDoc) replacesBallot() bool {
	return doc.Signed != "" || doc.Prevails || doc.Counted != nil
}

// EnterPaper stores one person's entry of a paper or door ballot, and returns its paper ballot. If a second person's
// entry
// agrees, it accepts the ballot and returns the receipt, which is otherwise nil. If the entries differ, two people must
// enter the ballot again. For a door ballot cast.Second names the witness, who must be one of the two. cast.Again
// begins a new double entry of a counted ballot. clock converts the database's time to case time.
func (w *Writer) EnterPaper(
	ctx context.Context, cast ballot.Cast, clock func(time.Time) time.Time,
) (ballot.PaperBallot, *ballot.Receipt, error) {
	var witness ballot.Canvasser
	if cast.Channel == ballot.Door {
		witness = ballot.Canvasser{User: cast.Second.User, Name: strings.TrimSpace(cast.Second.Name)}
	} else {
		cast.Channel = ballot.Paper
	}

	cast.Proxy, cast.Second = strings.TrimSpace(cast.Proxy), procedure.Actor{}
	var doc paperDoc
	var receipt *ballot.Receipt

	err := w.db.Script(ctx, func(script *db.Script) error {
		tx := script.TX
		ballotTx, err := w.lockBallots(script, []ballot.Cast{cast}, clock, false)
		if err != nil {
			return err
		}

		p, ok := ballotTx.polls[cast.Number]
		if !ok {
			return errNoPoll(cast.Number)
		}
		if doc, err = readPaper(tx, p.people, cast.Number, cast.Voter); err != nil {
			return err
		}

		if known, err := p.isRepeatedEntry(doc, cast); known || err != nil {
			if err == nil && doc.State == ballot.PaperCounted {
				receipt, err = loadPaperReceipt(tx, cast)
			}
			return err
		}

		if !doc.isOpenTo(cast) {
			return procedure.Errorf(procedure.Forbidden, ballot.CodeSheet, "第 %s 号已有他人经手的表决票，请交组织者处理",
				cast.Voter)
		}

		if cast.Again != "" {
			if doc, err = p.reopenPaper(tx, doc, cast); err != nil {
				return err
			}
		}

		if doc.Waiting() || doc.Counted != nil {
			// The second entry keeps the channel of the first, whichever page it comes from.
			cast.Channel = cmp.Or(doc.Channel, ballot.Paper)
		} else {
			anew := ballot.PaperBallot{
				Voter:       cast.Voter,
				Witness:     witness.Name,
				WitnessUser: witness.User,
				Earlier:     doc.History(),
			}
			doc = paperDoc{PaperBallot: anew, Readings: doc.Readings, Prevails: p.terms.NeedsReceipt()}
		}

		if err := ballotTx.attachments.checkUsable(cast); err != nil {
			return err
		}
		ballotTx.attachments.attachToCase(cast)

		if doc.First != nil {
			if err := p.loadAgentNames(tx, []string{ballot.AgentKey(doc.First.Proxy)}); err != nil {
				return err
			}
		}

		doc.replaceWitness(cast.By.User, witness)
		if receipt, err = p.applyEntry(&doc, cast); err != nil {
			return err
		}
		if doc.Second != nil {
			if err := record.CheckSecond(ctx, record.Act{User: doc.First.By, At: doc.First.At}); err != nil {
				return err
			}
		}

		if err := savePaper(tx, p.people, cast.Number, doc); err != nil {
			return err
		}
		return ballotTx.save()
	})
	if err != nil {
		return ballot.PaperBallot{}, nil, err
	}

	return doc.PaperBallot, receipt, nil
}

// replaceWitness changes the witness of a waiting door ballot and restarts its double entry, keeping the earlier
// entries. It does nothing if witness is empty or unchanged, or if user did not make the ballot's first entry.
func (doc *paperDoc) replaceWitness(user string, witness ballot.Canvasser) {
	same := witness.Name == doc.Witness && witness.User == doc.WitnessUser
	if doc.Channel != ballot.Door || witness.Name == "" || same || doc.oldestEntry().By != user {
		return
	}
	doc.Witness, doc.WitnessUser = witness.Name, witness.User
	if doc.State == ballot.PaperOnce {
		doc.Past, doc.State = append(doc.Past, *doc.First), ""
	}
}

// isOpenTo reports whether the author of c may enter this paper ballot. Only helpers whom the organiser has named are
// restricted (see Cast.DoorOnly and Cast.PaperOnly).
func (doc *paperDoc) isOpenTo(c ballot.Cast) bool {
	switch {
	case c.DoorOnly:
		return doc.Aside == nil && (!doc.Waiting() || doc.wasTakenBy(c.By))
	case c.PaperOnly:
		return doc.Aside == nil && (!doc.Waiting() || doc.Channel != ballot.Door)
	}
	return true
}

// wasTakenBy reports whether the paper ballot is a door ballot that the actor entered first or witnessed.
func (doc *paperDoc) wasTakenBy(a procedure.Actor) bool {
	return doc.Channel == ballot.Door && (doc.oldestEntry().By == a.User || doc.IsWitness(a.User, a.Name))
}

func (doc *paperDoc) oldestEntry() ballot.Entry {
	if len(doc.Past) > 0 {
		return doc.Past[0]
	}
	if doc.First == nil {
		return ballot.Entry{}
	}
	return *doc.First
}

// isRepeatedEntry reports whether the request has already made its entry. It refuses a request that was used
// for another ballot.
func (p *pollBallots) isRepeatedEntry(doc paperDoc, c ballot.Cast) (bool, error) {
	old, known := doc.Readings[c.Request]
	_, other := p.accepted[c.Request]
	entryDiffers := known && (old.Choice != c.Choice || old.Proxy != c.Proxy || old.By != c.By.User)
	isUsedElsewhere := other && !known
	if entryDiffers || isUsedElsewhere {
		return false, db.Conflict(ballot.CodeAgain, "该请求编号已用于其他表决票，请更换编号")
	}
	return known, nil
}

// applyEntry validates cast as the first or second entry of a paper ballot, and adds it to doc. If cast is the second
// entry and agrees with the first, it accepts the ballot and returns the receipt; otherwise the receipt is nil.
func (p *pollBallots) applyEntry(doc *paperDoc, cast ballot.Cast) (*ballot.Receipt, error) {
	if cast.By.User == "" {
		return nil, db.Invalid(ballot.CodeSheet, "缺少录入人")
	}

	cast.Again = doc.reasonOfReentry()
	cast.Signed = cmp.Or(doc.Signed, cast.Signed)
	cast.Files = record.AppendOnce(slices.Clone(doc.Files), cast.Files...)
	v, err := p.checkBallot(cast, p.row.checkEntryWindow(p.at, doc.WasEntered()))
	if err != nil {
		return nil, err
	}
	if err := p.setReceivedTime(doc, cast.Received); err != nil {
		return nil, err
	}

	entry := ballot.Entry{Choice: cast.Choice, Proxy: cast.Proxy, By: cast.By.User, Name: cast.By.Name, At: p.at}
	if doc.State == ballot.PaperOnce && doc.First.By == entry.By {
		return nil, db.Conflict(ballot.CodeSheet,
			"第 %s 号纸质票须由另一人复录。如您录入有误，请复录人按原票录入，系统提示不一致后即可重新录入", cast.Voter)
	}
	if doc.State == ballot.PaperOnce && !doc.Admits(entry.By, entry.Name) {
		return nil, db.Conflict(ballot.CodeSheet,
			"第 %s 号为入户票，须由见证人%s使用本人账号确认。见证人无法确认的，请%s在「入户收票」中重新录入并更换见证人",
			cast.Voter, doc.Witness, doc.oldestEntry().Name)
	}

	doc.Signed, doc.Files = cast.Signed, cast.Files
	doc.Readings[cast.Request] = entry
	if cast.Channel == ballot.Door && doc.Witness == "" {
		return nil, db.Invalid(ballot.CodeSheet, "第 %s 号无待确认的入户票；首次录入须附照片并写明见证人",
			cast.Voter)
	}
	if err := checkMandate(cast); err != nil {
		return nil, err
	}

	if doc.State != ballot.PaperOnce { // a new paper ballot, or one whose two readings differ
		if doc.State == ballot.PaperDifferent {
			doc.Past = append(doc.Past, *doc.First, *doc.Second)
		}
		doc.First = &entry
		doc.FirstBy = cast.By
		doc.Second = nil
		doc.State = ballot.PaperOnce
		doc.Channel = ""
		if cast.Channel == ballot.Door {
			doc.Channel = ballot.Door
		}
		return nil, nil
	}

	doc.Second, doc.State = &entry, ballot.PaperDifferent
	if entry.Choice != doc.First.Choice ||
		!p.isSameAgent(ballot.AgentKey(entry.Proxy), ballot.AgentKey(doc.First.Proxy)) {
		return nil, nil
	}

	doc.State, doc.Late = ballot.PaperCounted, p.row.Entering
	doc.Counted = nil
	cast.By, cast.Second = doc.FirstBy, cast.By
	if err := checkAttestation(cast); err != nil {
		return nil, err
	}

	receipt, err := p.accept(v, cast)
	return &receipt, err
}

// setReceivedTime sets doc.Received, if unset, to the stated time if that is past, and otherwise to now or, during late
// entry, to the last moment of voting. It refuses a stated time at or after the close.
func (p *pollBallots) setReceivedTime(doc *paperDoc, stated time.Time) error {
	closes := db.Moment(p.row.Closes)
	switch {
	case !stated.IsZero() && !stated.Before(closes):
		return db.Conflict(ballot.CodeOver, "截止后收到的表决票不得计入")
	case !doc.Received.IsZero():
	case !stated.IsZero() && stated.Before(p.at):
		doc.Received = db.Clean(stated)
	case p.row.Entering:
		doc.Received = voting.LastMoment(closes)
	default:
		doc.Received = p.at
	}
	return nil
}

// readPaper reads a voter's paper ballot, or returns an empty one.
func readPaper(tx *gorm.DB, people rolls.Roll, number, voter string) (paperDoc, error) {
	row, found, err := db.Optional[paperRow](tx.Where("poll = ? AND voter = ?", number, voter), "the sheet")
	if !found {
		return paperDoc{PaperBallot: ballot.PaperBallot{Voter: voter}, Readings: map[string]ballot.Entry{}}, err
	}
	return rolls.Open[paperDoc](people, row.encryptionLabel(), row.Body)
}

func savePaper(tx *gorm.DB, people rolls.Roll, number string, doc paperDoc) (err error) {
	row := paperRow{
		Poll:     number,
		Voter:    doc.Voter,
		State:    string(doc.State),
		Late:     doc.Late,
		Restored: len(doc.Earlier) > 0,
	}
	if doc.State == ballot.PaperAside {
		row.State, row.Aside = string(ballot.PaperOnce), true
	}
	if row.Body, err = people.Seal(row.encryptionLabel(), doc); err != nil {
		return err
	}
	return db.ErrorOf(db.Replace(tx, "poll", "voter").Create(&row), "keep the sheet")
}

// loadPaperReceipt returns the receipt of the voter's latest paper or door ballot.
func loadPaperReceipt(tx *gorm.DB, c ballot.Cast) (*ballot.Receipt, error) {
	var leaf leafRow
	err := tx.Where("poll = ? AND voter = ? AND channel <> ?", c.Number, c.Voter, ballot.Web).Order("n DESC").
		Take(&leaf).Error
	if err != nil {
		return nil, fmt.Errorf("read the ballot of the sheet: %w", err)
	}
	receipt, err := leaf.receipt()
	return &receipt, err
}

// Sheets lists, by voter number, up to limit paper ballots in a state ("": any), starting behind the voter number
// after. PaperAside also selects ballots that were entered again after being set aside or counted; PaperLate
// selects those accepted after voting closed.
func (r *Reader) Sheets(
	ctx context.Context, number string, state ballot.PaperState, after string, limit int,
) ([]ballot.PaperBallot, error) {
	q := r.db.Read(ctx).Where("poll = ? AND voter > ?", number, after)
	switch state {
	case "":
	case ballot.PaperAside:
		q = q.Where("(aside OR restored)")
	case ballot.PaperLate:
		q = q.Where("late")
	default:
		q = q.Where("state = ? AND NOT aside", state)
	}

	people, err := r.rolls.Roll(r.db.Read(ctx), number)
	if err != nil {
		return nil, err
	}
	return db.List(q.Order("voter").Limit(limitOrDefault(limit)), "the sheets",
		func(row paperRow) (ballot.PaperBallot, error) {
			doc, err := rolls.Open[paperDoc](people, row.encryptionLabel(), row.Body)
			return doc.PaperBallot, err
		})
}
