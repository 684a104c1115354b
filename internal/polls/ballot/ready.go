package ballot

import (
	"context"
	"time"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/slicex"
)

// Some steps of a vote's workflow need the poll to be ready, for example to have an imported roll (the list of who
// may vote). This file checks these preconditions before a user's answer to a task is accepted.

// CodeShown is the error code for freezing (making final) a roll that has not been on public display long enough.
const CodeShown = "poll.shown"

// CodeUncorrected is the error code for freezing a roll that was not corrected after an upheld objection.
const CodeUncorrected = "poll.roll_uncorrected"

// CheckPrecondition returns a refusal if the poll does not meet on, the precondition of a task's answer. Both the API's
// list of actions and the workflow use it. shown is when the display of the roll began.
func CheckPrecondition(ctx context.Context, r Reader, number string, on procedure.Precondition, shown time.Time) error {
	switch on {
	case voting.OnRoll:
		_, err := loadUsableRoll(ctx, r, number)
		return err
	case voting.OnShownRoll:
		uncorrected, err := countUncorrected(ctx, r, number, shown)
		if uncorrected > 0 {
			return refuse(procedure.Conflict, CodeUncorrected,
				"有 %d 件异议已采纳，但异议登记后未导入新的清册。请导入更正后的清册；确实无需更正的，请公布理由",
				uncorrected)
		}
		return err
	case polls.OnUncorrectedRoll:
		uncorrected, err := countUncorrected(ctx, r, number, shown)
		if err == nil && uncorrected == 0 {
			return refuse(procedure.Conflict, CodeNotUpheld, "暂无已采纳但尚未更正的异议，无需公布理由")
		}
		return err
	case voting.OnResult:
		p, err := r.Poll(ctx, number)
		if err != nil {
			return err
		}
		return CheckCertified(p)
	case voting.OnObjections:
		return CheckResultUncontested(ctx, r, number)
	case polls.OnUpheldObjection:
		return CheckObjectionUpheld(ctx, r, number)
	case voting.OnSheets:
		p, err := r.Poll(ctx, number)
		if err != nil || !p.TakesPapers() {
			return err
		}
		sheets, err := r.PaperCounts(ctx, number)
		if err != nil {
			return err
		}
		return CheckNoPapersWaiting(sheets.Waiting)
	}
	return nil
}

// countUncorrected returns how many upheld objections to the roll were registered since its newest version. It refuses
// while one is unanswered. It also refuses a version that was imported after shown, unless that is a small change.
func countUncorrected(ctx context.Context, r Reader, number string, shown time.Time) (int, error) {
	v, err := loadUsableRoll(ctx, r, number)
	if err != nil {
		return 0, err
	}
	p, err := r.Poll(ctx, number)
	if err != nil {
		return 0, err
	}
	if v.At.After(shown) && v.Version != p.SmallChange {
		return 0, refuse(procedure.Conflict, CodeShown, "清册第 %d 版在公示开始后导入，须重新公示，期满后方可确定清册",
			v.Version)
	}

	objections, err := loadAnsweredObjections(ctx, r, number, "roll", "清册")
	return slicex.Count(objections, func(o Objection) bool { return o.Upheld && !v.At.After(o.At) }), err
}

// NewestRoll returns the newest version of a poll's roll, or a refusal if none was imported.
func NewestRoll(ctx context.Context, r Reader, number string) (RollVersion, error) {
	versions, err := r.RollVersions(ctx, number)
	if err != nil {
		return RollVersion{}, err
	}
	if len(versions) == 0 {
		return RollVersion{}, refuse(procedure.Conflict, CodeRoll, "清册尚未导入")
	}
	return versions[0], nil
}

// loadUsableRoll is NewestRoll, but also refuses a roll that was counted by options which have been corrected since.
func loadUsableRoll(ctx context.Context, r Reader, number string) (RollVersion, error) {
	v, err := NewestRoll(ctx, r, number)
	if err != nil {
		return v, err
	}
	p, err := r.Poll(ctx, number)
	if err == nil && v.Version <= p.OutdatedRoll {
		err = refuse(procedure.Conflict, CodeRoll, "计票方式已更正，清册第 %d 版仍按原方式统计，请重新导入",
			v.Version)
	}
	return v, err
}

// CheckCertified refuses unless the result of an official platform has been entered and confirmed by a second person.
func CheckCertified(p Poll) error {
	switch {
	case p.Imported == nil:
		return refuse(procedure.Conflict, CodeResult, "官方平台的认证结果尚未录入")
	case p.Imported.Second == "":
		return refuse(procedure.Conflict, CodeResult, "官方平台的认证结果须由第二人核对后方可采用")
	}
	return nil
}

// loadAnsweredObjections returns a poll's objections, and refuses while one is unanswered. about is "roll" or "result";
// to is that word in Chinese.
func loadAnsweredObjections(ctx context.Context, r Reader, number, about, to string) ([]Objection, error) {
	objections, err := r.Objections(ctx, number, about)
	if err != nil {
		return nil, err
	}
	open := slicex.Count(objections, func(o Objection) bool { return o.Answered == nil })
	if open > 0 {
		return nil, refuse(procedure.Conflict, CodeObjection, "尚有 %d 件对%s的异议未答复", open, to)
	}
	return objections, nil
}

// Head returns the summary of a roll for its notice.
func (v RollVersion) Head() voting.RollHead {
	return voting.RollHead{Version: v.Version, Voters: v.Voters, Total: v.Total, Fingerprint: v.Fingerprint}
}
