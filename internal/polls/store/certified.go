package store

import (
	"cmp"
	"context"

	"gorm.io/gorm"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	core "gongzhi/internal/store"
	"gongzhi/internal/store/db"
)

// Some votes are held on an official platform outside this system. This file stores the result that the platform has
// certified, which two people must type in alike.

// certifiedEntries is what is stored of a certified result: the first entry, and the last one by another person that
// differed from it.
type certifiedEntries struct {
	ballot.Certified
	Differing *ballot.Certified `json:"differing,omitempty"`
}

func sameCertificateAndTotals(a, b ballot.Certified) bool {
	return a.Platform == b.Platform && a.Document == b.Document && a.Totals == b.Totals
}

// SaveCertified stores one person's entry of an official platform's result, and confirms the result once two people
// have entered the same; a third person may settle a disagreement. Until then the first person may correct the entry. A
// differing entry by another person is stored, yet a refusal is returned. A confirmed result cannot be changed. The
// audit log keeps each entry.
func (w *Writer) SaveCertified(ctx context.Context, number string, certified ballot.Certified) error {
	if err := db.CheckText(
		certified.Platform, certified.Document, certified.File, certified.By, certified.Second,
	); err != nil {
		return err
	}
	if certified.Platform == "" || certified.Document == "" || certified.By == "" || certified.By == certified.Second {
		return db.Invalid(ballot.CodeResult, "请填写平台名称、证明编号和录入人；复核人不得为录入人本人")
	}

	var differs error // returned once its audit entry is committed
	err := w.changePoll(ctx, number, func(tx *gorm.DB, row *pollRow) error {
		differs = nil
		terms, err := row.terms()
		if err != nil {
			return err
		}
		if terms.Platform == "" {
			return db.Conflict(ballot.CodeResult, "表决 %s 在本系统进行，不得以外部平台的结果代替表决票", number)
		}

		audit := func(what string) error {
			return core.Audit(tx, record.AuditEntry{
				Kind:    record.AuditCase,
				What:    what,
				Thing:   number,
				Name:    terms.Title,
				Changes: describeCertified(certified),
			})
		}

		what := "录入认证结果"
		if row.Certified != "" {
			old, err := db.Decode[certifiedEntries](row.Certified)
			if err != nil {
				return err
			}

			if d := old.Differing; d != nil && sameCertificateAndTotals(*d, certified) && certified.By != d.By &&
				certified.By != old.By {
				old.Certified = *d
			}

			same := sameCertificateAndTotals(old.Certified, certified)
			switch {
			case same && (old.Second != "" || (certified.By == old.By && certified.File == old.File)):
				return nil
			case old.Second != "":
				return db.Conflict(ballot.CodeResult, "表决 %s 已有经复核的平台结果，不可更改。如两人均录入有误，"+
					"请联系运行监控人员在结果确定前终止办件，重新发起后再录入", number)
			case certified.By == old.By:
				what = "改正认证结果"
			case !same:
				differs = procedure.Errorf(
					procedure.Conflict,
					ballot.CodeResult,
					"您录入的内容与初录人不一致。请共同核对认证文件，待初录人改正后重新录入。"+
						"初录人不在岗的，可由第三人复录，任意两人录入一致即有效。",
				)
				old.Differing = &certified
				if row.Certified, err = db.Encode(old); err != nil {
					return err
				}
				if err := core.Attach(tx, number, []string{certified.File}); err != nil {
					return err
				}
				return audit("复核认证结果不一致")
			default:
				if err := record.CheckSecond(ctx, record.Act{User: old.By}); err != nil {
					return err
				}
				old.Second = certified.By
				if row.Certified, err = db.Encode(old.Certified); err != nil {
					return err
				}
				return audit("复核认证结果")
			}
		}

		if row.Result != "" || row.State == string(ballot.Void) {
			return db.Conflict(ballot.CodeResult, "表决 %s 已有结果或已作废，无法导入平台结果", number)
		}
		if err := core.Attach(tx, number, []string{certified.File}); err != nil {
			return err
		}
		if row.Certified, err = db.Encode(certified); err != nil {
			return err
		}

		return audit(what)
	})

	return cmp.Or(err, differs)
}

// describeCertified returns the figures of a certified result as fields of an audit entry.
func describeCertified(c ballot.Certified) []record.AuditChange {
	t := c.Totals
	return []record.AuditChange{
		{Name: "证明编号", After: c.Document},
		{Name: "同意", After: t.Yes.Text(t.Counting)},
		{Name: "不同意", After: t.No.Text(t.Counting)},
		{Name: "弃权", After: t.Abstain.Text(t.Counting)},
		{Name: "已签收未投票", After: t.Signed.Text(t.Counting)},
	}
}
