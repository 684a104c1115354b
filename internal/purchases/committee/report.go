package committee

import (
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// A clerk types the evaluation committee's report into a form, but members may have scored online. This file merges
// their stored score sheets, and the signs of collusion among bidders, into that form.

// Report is the part of a form that every procedure with a committee has: see purchases.Hooks.Standings.
type Report struct {
	Judges   []Judge                 `json:"judges"`
	Sheets   []purchases.ScoreSheet  `json:"sheets"`
	Signs    []purchases.Sign        `json:"signs"`
	Replaced []purchases.Replacement `json:"replaced"`
}

// Judge is a member as the form lists it.
type Judge struct {
	Name   string `json:"name"`
	Expert bool   `json:"expert"`
}

// Judge returns the committee member with that name in r.Judges, and whether there is one.
func (r Report) Judge(name string) (Judge, bool) {
	return slicex.Find(r.Judges, func(j Judge) bool { return identity.SameName(j.Name, name) })
}

// Complete returns the report with the online sheets and the replacements taken from members, and with signs, each of
// which keeps the decision typed for it in r. It drops the sheets of replaced members. found blocks a report that
// changes online marks, omits a member who scores online, or lists a replaced member.
func (r Report) Complete(members []Member, signs []purchases.Sign) (done Report, found procedure.Findings) {
	done.Judges = r.Judges
	// only the store knows those
	done.Sheets = slices.DeleteFunc(slices.Clone(r.Sheets), func(s purchases.ScoreSheet) bool { return s.Online })
	for _, m := range members {
		judge, listed := r.Judge(m.Name)
		typedFor := func(s purchases.ScoreSheet) bool { return !s.Online && identity.SameName(s.Expert, m.Name) }
		switch {
		case m.Replaced != "":
			done.Replaced = append(done.Replaced, purchases.Replacement{Name: m.Name, Why: m.Replaced})
			done.Sheets = slices.DeleteFunc(done.Sheets, typedFor)
			if listed {
				found.Block(CodeMember, "judges", "%s已被更换（%s），不得列为评审人员。如更换有误，请撤销更换",
					m.Name, m.Replaced)
			}
		case !listed && len(m.Sheets) > 0:
			found.Block(CodeOwnMarks, "judges", "%s已在线评分，须列为评审人员。无法继续评审的，请更换并写明原因",
				m.Name)
		case !listed && m.Declared():
			found.Block(CodeMember, "judges", "%s正在通过链接评审，须列为评审人员。不再参加的，请更换并写明原因",
				m.Name)
		default:
			for _, own := range m.Sheets {
				done.Sheets = slices.DeleteFunc(done.Sheets, func(s purchases.ScoreSheet) bool {
					same := typedFor(s) && identity.SameName(s.Bidder, own.Bidder)
					if same && !slices.Equal(strings.Fields(s.Marks), strings.Fields(own.Marks)) {
						found.Block(CodeOwnMarks, "sheets", "%s对%s的评分由本人在线填写，不得更改。如有疑问，请通知该评审人员复核",
							m.Name, own.Bidder)
					}
					return same
				})
				own.Expert = judge.Name
				done.Sheets = append(done.Sheets, own)
			}
		}
	}

	for _, sign := range signs {
		if at := slices.IndexFunc(r.Signs, func(typed purchases.Sign) bool { return typed.Key == sign.Key }); at >= 0 {
			sign.Decision, sign.Reason = r.Signs[at].Decision, r.Signs[at].Reason
		}
		done.Signs = append(done.Signs, sign)
	}

	return done, found
}

// WriteInto returns a form with the report's sheets, signs and replacements in place of its own.
func (r Report) WriteInto(form json.RawMessage) (json.RawMessage, error) {
	var fields map[string]json.RawMessage
	if err := json.Unmarshal(form, &fields); err != nil {
		return nil, err
	}

	for name, list := range map[string]any{"sheets": r.Sheets, "signs": r.Signs, "replaced": r.Replaced} {
		raw, err := json.Marshal(list)
		if err != nil {
			return nil, err
		}
		fields[name] = raw
		if string(raw) == "null" || string(raw) == "[]" {
			delete(fields, name)
		}
	}

	return json.Marshal(fields)
}
