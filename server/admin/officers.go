package admin

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// Officers is the state of the three posts that different people must hold (三员分立, separation of duties): the
// administrator (系统管理), the operator (运行监控) and the auditor (审计).
type Officers struct {
	Apart bool     `json:"apart" doc:"whether all three posts have been given here: from then on each of them needs a second person"`
	Notes []string `json:"notes" doc:"the notes on what to mend, and what one office alone gives up"`
}

// singleOfficeWarning describes the safeguards that an area without its three officers lacks.
const singleOfficeWarning = "当前任命、停用和重置密码均立即生效，无人复核：管理员可自行担任督查并查看投诉人电话，也可重置两个账号后独自完成计票和会签。" +
	"系统不作限制，仅记入操作日志。"

// verificationAdvice says which steps wait until accounts are verified.
const verificationAdvice = "上述账号参与计票、监票、录入表决票和各类复核前须完成身份核实，请审计或运行监控人员在「管理」的「身份核实」中确认。"

// savePost stores a post that needs no approval. If p makes its user the first administrator, operator or auditor
// of area, the account is also marked as trusted there, unless the area contains a district that already has its
// own three officers.
func (s *Service) savePost(ctx context.Context, p record.Post, area string) error {
	if !slices.Contains(procedure.SeparatedRoles(), p.Role) {
		return s.People.SavePost(ctx, p)
	}

	units := access.From(ctx).Units()
	officers, err := s.Access.OfficersOf(ctx, area, "")
	if err != nil {
		return err
	}
	if slices.ContainsFunc(officers, func(o record.Post) bool {
		return o.Role == p.Role && (o.To == "" || o.To >= s.Clock.Today()) && record.AreaOf(units[o.Unit]) == area
	}) {
		return s.People.SavePost(ctx, p)
	}

	for _, u := range units {
		if u.Level != procedure.District || !access.InArea(u, area) {
			continue
		}
		if separated, err := s.Access.DutiesSeparated(ctx, u.Path); err != nil {
			return err
		} else if separated {
			return s.People.SavePost(ctx, p)
		}
	}

	return s.People.AppointFirstOfficer(ctx, p, area)
}

// getOfficers returns the state of the three separated posts in the caller's area.
func (s *Service) getOfficers(ctx context.Context, _ *rest.None) (*rest.Reply[Officers], error) {
	today := calendar.DateOf(s.Clock.Now())
	area := access.From(ctx).Area
	posts, err := s.Access.OfficersOf(ctx, area, today.String())
	if err != nil {
		return nil, err
	}

	officers := Officers{Notes: []string{}}
	if officers.Apart, err = s.Access.DutiesSeparated(ctx, area); err != nil {
		return nil, err
	}
	if !officers.Apart {
		officers.Notes = append(officers.Notes, "系统管理、运行监控、审计岗位尚未分别任命。"+singleOfficeWarning+
			"三个岗位均任命后，上述操作均须他人复核，且不可恢复为单人操作。")
	}

	for _, role := range procedure.SeparatedRoles() {
		if officers.Apart && !slices.ContainsFunc(posts, access.InRole(role)) {
			officers.Notes = append(officers.Notes, role.Title()+
				"岗位空缺或账号已停用，请任命人员。如无人可复核，请运维人员使用 gongzhi user add 补任。")
		}
	}

	unverified, err := s.listUnverifiedAccounts(ctx)
	if err != nil {
		return nil, err
	}
	if officers.Apart && len(unverified) > 0 {
		officers.Notes = append(officers.Notes,
			fmt.Sprintf("%d 个新建或重置的账号尚未完成身份核实。%s", len(unverified), verificationAdvice))
	}

	var urgent []string
	for _, a := range unverified {
		if a.protected {
			urgent = append(urgent, a.Name+"（"+a.User+"）")
		}
	}

	if officers.Apart && len(urgent) > 0 {
		officers.Notes = append(officers.Notes, "请先核实"+strings.Join(urgent, "、")+
			"：上述人员担任督查、区城运中心、系统管理、运行监控或审计岗位，"+
			"账号的创建人或重置人可能仍可登录，并查看全区办件或保密字段。")
	}

	held := map[string][]record.Post{}
	lasting := false
	ends := "" // the last day of the administrator who stays longest
	for _, p := range posts {
		if !slices.ContainsFunc(held[p.User], func(o record.Post) bool { return o.Role == p.Role }) {
			held[p.User] = append(held[p.User], p)
		}
		if p.Role == procedure.Admin {
			lasting = lasting || p.To == ""
			ends = max(ends, p.To)
		}
	}

	if !lasting && ends != "" {
		last, err := calendar.ParseDate(ends)
		if err != nil {
			return nil, err
		}
		if today.DaysUntil(last) <= warnDays {
			officers.Notes = append(officers.Notes,
				"最后一位系统管理员的任期至 "+last.Long()+"止，此后将无人管理账号。请先任命继任人员。")
		}
	}

	for _, p := range posts {
		if all := held[p.User]; len(all) > 1 {
			u, _, err := s.Reader.UserByLogin(ctx, p.User)
			if err != nil {
				return nil, err
			}
			officers.Notes = append(officers.Notes, fmt.Sprintf(
				"%s（%s）同时担任%s和%s。上述岗位应由不同人员担任，请免去其中之一。",
				u.Name, u.ID, all[0].Role.Title(), all[1].Role.Title(),
			))
			delete(held, p.User)
		}
	}

	outlasted, err := s.describeOutlastedTerms(ctx, area)
	officers.Notes = append(officers.Notes, outlasted...)
	return rest.Answer(officers), err
}

// describeOutlastedTerms returns a note for each post in an area that somebody still holds although an overlapping term
// was ended.
func (s *Service) describeOutlastedTerms(ctx context.Context, area string) (notes []string, _ error) {
	posts, err := s.Reader.OutlastedTerms(ctx, s.Clock.Today())
	if err != nil {
		return nil, err
	}

	for _, p := range posts {
		if !access.InArea(access.From(ctx).Units()[p.Unit], area) {
			continue
		}
		u, _, err := s.Reader.UserByLogin(ctx, p.User)
		if err != nil {
			return nil, err
		}
		notes = record.AppendOnce(notes, fmt.Sprintf(
			"%s（%s）曾被重复任命为%s的%s，其中一次任职已结束，目前仍在任。应当离任的，请免去；继续担任的，请再任命一次以作确认。",
			u.Name, u.ID, p.UnitName, p.Title(),
		))
	}

	return notes, nil
}

// warnDays is how many days before the last administrator's term ends a warning appears.
const warnDays = 60
