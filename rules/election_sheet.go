package rules

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// This file defines the count sheet, on which the counted votes of an election are written down, and checks that its
// numbers are possible.

// CountSheet holds the counts of one ballot (计票单), for one polling station or for all.
type CountSheet struct {
	SignedIn int64         `json:"signed_in,omitempty" doc:"the number of voters who signed for a ballot, counting an agent once for each principal; 0 where signatures are not counted. At a Party meeting it is the number present who may vote (实到会)"`
	Issued   int64         `json:"issued" doc:"the number of ballots that were handed out"`
	Returned int64         `json:"returned" doc:"the number of ballots taken out of the boxes, void ones included"`
	Offices  []OfficeCount `json:"offices" doc:"the counts for each office on the ballot"`
}

// OfficeCount holds the counts for one office. Void and blank ballots elect nobody but count as cast.
type OfficeCount struct {
	Office Office  `json:"office" doc:"the code of the office, such as chair, vice_chair, woman_member or member"`
	Void   int64   `json:"void,omitempty" doc:"the number of ballots that have more names than seats, or cannot be read"`
	Blank  int64   `json:"blank,omitempty" doc:"the number of ballots that name nobody (弃权)"`
	Votes  []Votes `json:"votes" doc:"the valid votes on each person"`
}

// Votes are the valid votes on one person for one office. Only For counts towards election.
type Votes struct {
	Name    string `json:"name" doc:"the name of the candidate, or of another person whom voters have named"`
	For     int64  `json:"for" doc:"the number of votes in favour; only these count towards election"`
	Against int64  `json:"against,omitempty" doc:"the number of votes against the person"`
	Abstain int64  `json:"abstain,omitempty" doc:"the number of abstentions on the person"`
}

// Fault is a validation error in a count sheet or in the candidates of an election.
type Fault struct {
	Code   string `json:"code"`
	Office Office `json:"office,omitempty"`
	Name   string `json:"name,omitempty"`
	Text   string `json:"text"` // in Chinese, with the article
	// Voids marks numbers that may be correct, and then void the vote. All other faults are recording errors.
	Voids bool `json:"voids,omitempty"`
}

type faults []Fault

func (f *faults) add(code string, o Office, name, format string, args ...any) {
	*f = append(*f, Fault{Code: code, Office: o, Name: name, Text: fmt.Sprintf(format, args...)})
}

// toFault converts err to a Fault with the same code and text. An error that is not an *Error gets CodeElection.
func toFault(err error) Fault {
	if own, ok := errors.AsType[*Error](err); ok {
		return Fault{Code: own.Code, Text: own.Text}
	}
	return Fault{Code: CodeElection, Text: err.Error()}
}

// firstError returns the first fault as an *Error, or nil. It skips faults marked Voids, whose numbers may be
// correctly recorded.
func (f faults) firstError() error {
	for _, fault := range f {
		if !fault.Voids {
			return &Error{Code: fault.Code, Text: fault.Text}
		}
	}
	return nil
}

// maxCount is more than any community has voters. Below it no sum or product of counts overflows.
const maxCount = 1_000_000_000

// Check validates a count sheet against this ballot, and returns a Fault for each number that is impossible
// or voids the vote.
func (e Election) Check(s CountSheet) []Fault {
	if r, ok := e.asRecall(); ok {
		return r.checkSheet(s)
	}
	if err := e.validate(); err != nil {
		return []Fault{toFault(err)}
	}
	return e.newSheetCheck().findFaults(s)
}

func (e Election) newSheetCheck() sheetCheck {
	return sheetCheck{
		contests: e.Contests,
		voters:   e.Voters,
		who:      "选民名单上",
		roll:     lawCommittee + "第十七条",
		turnout:  lawCommittee + "第十九条",
		marks:    countingRules,
	}
}

// sheetCheck validates a count sheet against its ballot. roll, turnout and marks are the articles to cite on who may
// vote, who takes part, and how many names a ballot paper may mark.
type sheetCheck struct {
	contests             []Contest
	voters               int64
	who                  string
	roll, turnout, marks string
}

// findFaults returns the numbers on the sheet that are impossible, and those that void the vote.
func (k sheetCheck) findFaults(s CountSheet) faults {
	var f faults
	if !s.hasCountsInRange() {
		f.add(CodeSheetNumber, "", "", "计票单中含有负数或超出合理范围的数值")
		return f // nothing can be compared with such numbers
	}

	if s.Issued > k.voters {
		f.add(CodeSheetIssued, "", "", "发出选票 %s 张，%s仅有 %s 人：每人限领一张（%s）",
			Thousands(s.Issued), k.who, Thousands(k.voters), k.roll)
	}
	if s.SignedIn > k.voters {
		f.add(CodeSheetIssued, "", "", "签到 %s 人，%s仅有 %s 人（%s）",
			Thousands(s.SignedIn), k.who, Thousands(k.voters), k.roll)
	}
	if s.SignedIn > 0 && s.Issued > s.SignedIn {
		f.add(CodeSheetIssued, "", "", "发出选票 %s 张，签到仅有 %s 人：签到后领票，每人限领一张（%s）",
			Thousands(s.Issued), Thousands(s.SignedIn), k.turnout)
	}
	if s.Returned > s.Issued {
		f.add(CodeSheetReturned, "", "", "收回选票 %s 张，多于发出的 %s 张：数字无误的，投票无效，须重新投票（%s）",
			Thousands(s.Returned), Thousands(s.Issued), k.marks)
		f[len(f)-1].Voids = true
	}

	for _, c := range k.contests {
		i := slices.IndexFunc(s.Offices, func(o OfficeCount) bool { return o.Office == c.Office })
		if i < 0 {
			f.add(CodeSheetOffices, c.Office, "", "计票单缺少%s的票数（%s）", c.Office.Label(), k.turnout)
			continue
		}
		k.checkOffice(&f, c, s.Offices[i], s.Returned)
	}

	if len(s.Offices) > len(k.contests) {
		f.add(CodeSheetOffices, "", "", "计票单含有不属于本次选举的职务，或同一职务重复填写（%s）", k.turnout)
	}
	return f
}

// checkOffice adds to f the counts of one office that are impossible with the number of ballots returned.
func (k sheetCheck) checkOffice(f *faults, c Contest, o OfficeCount, returned int64) {
	label := c.Office.Label()
	valid := returned - o.Void // blank ones included
	named := valid - o.Blank
	if named < 0 {
		f.add(CodeSheetParts, c.Office, "", "%s：无效票 %s 张、弃权票 %s 张，合计多于收回的 %s 张（%s）",
			label, Thousands(o.Void), Thousands(o.Blank), Thousands(returned), k.marks)
		return
	}

	marks := int64(0)
	for i, v := range o.Votes {
		marks += v.For
		if strings.TrimSpace(v.Name) == "" ||
			slices.ContainsFunc(o.Votes[:i], func(w Votes) bool { return w.Name == v.Name }) {
			f.add(CodeSheetNames, c.Office, v.Name, "%s：姓名“%.60s”为空或重复，同名的须加以区别（%s）",
				label, v.Name, k.turnout)
		}
		if v.For > named {
			f.add(CodeSheetVotes, c.Office, v.Name,
				"%s：%s得 %s 票，已填选的有效票仅有 %s 张，每张选票对同一人仅计一票（%s）",
				label, v.Name, Thousands(v.For), Thousands(named), k.turnout)
		} else if all := v.For + v.Against + v.Abstain; all > valid {
			f.add(CodeSheetVotes, c.Office, v.Name,
				"%s：%s的赞成、反对、弃权共 %s 票，有效票仅有 %s 张，每张选票仅计一次（%s）",
				label, v.Name, Thousands(all), Thousands(valid), k.turnout)
		}
	}

	if marks > c.Seats*named {
		f.add(CodeSheetMarks, c.Office, "", "%s：合计 %s 人次，有效票 %s 张、每张最多选 %d 人，不得超过 %s 人次（%s）",
			label, Thousands(marks), Thousands(named), c.Seats, Thousands(c.Seats*named), k.marks)
	}
}

// hasCountsInRange reports whether every number on the sheet is between 0 and maxCount.
func (s CountSheet) hasCountsInRange() bool {
	counts := []int64{s.SignedIn, s.Issued, s.Returned}
	for _, o := range s.Offices {
		counts = append(counts, o.Void, o.Blank)
		for _, v := range o.Votes {
			counts = append(counts, v.For, v.Against, v.Abstain)
		}
	}
	return slices.Min(counts) >= 0 && slices.Max(counts) <= maxCount
}

// CheckMobileBox returns a fault if a mobile ballot box (流动票箱) holds more ballots than voters were announced for
// it. The box is then void: leave its sheet out of the sum.
func CheckMobileBox(s CountSheet, voters int64) []Fault {
	var f faults
	if s.Returned > voters {
		f.add(CodeSheetReturned, "", "",
			"流动票箱收回选票 %s 张，公布的流动投票人仅有 %s 人：该票箱的选票无效（海南的村民委员会选举规则第二十九条）",
			Thousands(s.Returned), Thousands(voters))
		f[0].Voids = true
	}
	return f
}

// Plus adds the count of another polling station: every number, office by office and name by name.
func (s CountSheet) Plus(other CountSheet) CountSheet {
	sum := CountSheet{
		SignedIn: s.SignedIn + other.SignedIn,
		Issued:   s.Issued + other.Issued,
		Returned: s.Returned + other.Returned,
	}
	for _, o := range slices.Concat(s.Offices, other.Offices) {
		i := slices.IndexFunc(sum.Offices, func(p OfficeCount) bool { return p.Office == o.Office })
		if i < 0 {
			i = len(sum.Offices)
			sum.Offices = append(sum.Offices, OfficeCount{Office: o.Office})
		}
		sum.Offices[i].add(o)
	}
	return sum
}

func (o *OfficeCount) add(other OfficeCount) {
	o.Void += other.Void
	o.Blank += other.Blank
	for _, v := range other.Votes {
		i := slices.IndexFunc(o.Votes, func(w Votes) bool { return w.Name == v.Name })
		if i < 0 {
			o.Votes = append(o.Votes, v)
			continue
		}
		o.Votes[i].For += v.For
		o.Votes[i].Against += v.Against
		o.Votes[i].Abstain += v.Abstain
	}
}
