package store

import (
	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/rolls"
)

// Two people can both miskey a paper ballot. Until the count, two people can enter it again with a reason. Nobody is
// told whether the new choice differs from the counted one, because that would reveal the counted one.

// reopenPaper returns a counted paper ballot as one without entries, which keeps its channel, witness and files, and
// audits
// that. It returns a paper ballot that is already being entered again unchanged, and refuses any other.
func (p *pollBallots) reopenPaper(tx *gorm.DB, doc paperDoc, c ballot.Cast) (paperDoc, error) {
	v := p.voters[c.Voter]
	switch {
	case c.PaperOnly || c.DoorOnly:
		return doc, procedure.Errorf(procedure.Forbidden, ballot.CodeSheet, "重新录入须由组织者或监票人发起")
	case doc.Counted != nil:
		return doc, nil
	case v == nil:
		return doc, errNoVoter(c.Voter)
	case doc.State != ballot.PaperCounted || v.Channel == string(ballot.Web):
		return doc, db.Conflict(ballot.CodeSheet, "第 %s 号无已计入的纸质票或入户票，请核对票号", c.Voter)
	case !p.terms.Sealed: // its export lists every ballot, and verify refuses one that follows a paper ballot
		return doc, db.Conflict(ballot.CodeVoted, "本次表决公布每张表决票，已计入的表决票不得重新录入。"+remedyByObjection)
	}

	miskeyed := doc.PaperBallot
	miskeyed.Aside = &ballot.Aside{Reason: c.Again, By: c.By.User, Name: c.By.Name, At: p.at}
	earlier := miskeyed.History()
	earlier[len(earlier)-1].Counted = true

	reopened := paperDoc{
		PaperBallot: ballot.PaperBallot{
			Voter:       doc.Voter,
			Channel:     doc.Channel,
			Files:       doc.Files,
			Witness:     doc.Witness,
			WitnessUser: doc.WitnessUser,
			Received:    doc.Received,
			Earlier:     earlier,
		},
		Signed:   doc.Signed,
		Readings: map[string]ballot.Entry{},
		Counted:  &doc,
	}

	// The audit log does not get the reason, which may name the choice.
	change := record.AuditChange{Name: "第 " + c.Voter + " 号", Before: "已计票", After: "重新录入"}
	return reopened, p.row.writeAuditEntry(tx, "重新录入表决票", change)
}

// reasonOfReentry returns why the paper ballot is being entered again although it was counted, or "" if it is not.
func (doc *paperDoc) reasonOfReentry() string {
	if doc.Counted == nil {
		return ""
	}
	return doc.Earlier[len(doc.Earlier)-1].Aside.Reason
}

// withdrawReentry restores a paper ballot that is being entered again to how it was counted, and audits that.
func (r pollRow) withdrawReentry(tx *gorm.DB, people rolls.Roll, doc *paperDoc) error {
	*doc = *doc.Counted
	if err := savePaper(tx, people, r.Number, *doc); err != nil {
		return err
	}
	change := record.AuditChange{Name: "第 " + doc.Voter + " 号", Before: "重新录入", After: "仍按原录入计票"}
	return r.writeAuditEntry(tx, "撤回重新录入", change)
}
