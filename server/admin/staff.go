package admin

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/internal/staff"
	"gongzhi/internal/staff/vacancy"
	"gongzhi/server/auth"
	"gongzhi/server/rest"
)

// This file has the staff import, in which an administrator uploads one spreadsheet of units, people and their posts.
// The upload is first checked, which stores nothing, and then imported.

// StaffReport is what a spreadsheet of units, people and posts would add.
type StaffReport struct {
	spreadsheet.Summary
	Units       []record.Unit         `json:"units"`
	People      []StaffPerson         `json:"people" doc:"the people who get a post"`
	Custom      []record.CustomPost   `json:"custom" doc:"the new custom posts, from the answers about unknown titles"`
	Added       int                   `json:"added" doc:"the number of added appointments; one to a custom post is listed once for each of its duties"`
	Misplaced   []spreadsheet.BadLine `json:"misplaced" doc:"the posts in units where no procedure looks for them, at most 500; they can be imported"`
	Vacancies   []DistrictVacancies   `json:"vacancies" doc:"the posts that procedures need and that would still be vacant"`
	Waiting     []string              `json:"waiting,omitempty" doc:"the added appointments that hold once a second person has confirmed them"`
	Contacts    []StaffContact        `json:"contacts" doc:"the people whose phone, mail or workplace account is set or changed"`
	Same        int                   `json:"same" doc:"the number of posts that are there already"`
	Fingerprint string                `json:"fingerprint" doc:"the fingerprint of what would be added; the import names it"`

	Placed     int               `json:"placed,omitempty" doc:"the number of existing appointments whose office or superior changes"`
	Renamed    []string          `json:"renamed,omitempty" doc:"the names that are corrected, in words"`
	Departures []staff.Departure `json:"departures,omitempty" doc:"the appointments that the table no longer has; ended only with end_departures"`
	Unhanded   []string          `json:"unhanded,omitempty" doc:"the open work that has not been handed over; only in the answer to an import that ends the departures"`

	waitingPlacements []record.Post     // to be proposed by the import
	ending            []staff.Departure // those that the import ends
}

// DistrictVacancies are the vacant posts of one district.
type DistrictVacancies struct {
	District string             `json:"district" doc:"the name of the district"`
	Needs    []vacancy.PostNeed `json:"needs"`
}

// StaffPerson is a user with the posts that the import adds.
type StaffPerson struct {
	User     string        `json:"user"`
	Name     string        `json:"name"`
	New      bool          `json:"new"`
	Posts    []record.Post `json:"posts"`
	Password string        `json:"password,omitempty" doc:"the password of a new account, in the answer to the import and never again; it is changed at the first sign-in"`
}

type staffInput struct {
	RawBody huma.MultipartFormFiles[struct {
		File        huma.FormFile `form:"file" required:"true" doc:"the table to read, as a spreadsheet or a CSV file"`
		Answers     string        `form:"answers" required:"false" maxLength:"200000" doc:"the answers to the questions that a check of this file has returned, as a JSON object: {\"<questions[].id>\": \"<choices[].value>\"}"`
		Fingerprint string        `form:"fingerprint" required:"false" maxLength:"100" doc:"the fingerprint of the report that was read; for the import"`
		End         bool          `form:"end_departures" required:"false" doc:"whether the import ends the report's departures, and hands their open work to the successors"`
		Keep        string        `form:"keep_departures" required:"false" maxLength:"200000" doc:"the ids of the departures that are not ended, separated by commas; with end_departures"`
	}]
}

// getStaffTemplate returns the empty workbook for a staff import.
func (s *Service) getStaffTemplate(ctx context.Context, _ *rest.None) (*rest.Stream, error) {
	custom, err := s.customPosts(ctx)
	if err != nil {
		return nil, err
	}
	titles := slicex.Map(custom, func(c CustomPostView) string { return c.Title })
	content, err := staff.Template(slices.Compact(titles)...)
	return rest.File("单位人员岗位表.xlsx", rest.XLSX, content), err
}

// checkStaff reports what an uploaded staff table would add. Nothing is stored.
func (s *Service) checkStaff(ctx context.Context, in *staffInput) (*rest.Reply[StaffReport], error) {
	v, _, err := s.readStaff(ctx, in)
	if err != nil {
		return nil, err
	}
	if err := s.describeRunningWork(ctx, v.Departures); err != nil {
		return nil, err
	}
	err = v.OfferCorrections()
	return rest.Answer(v), err
}

// importStaff stores an uploaded table's units, accounts, contacts and posts, and proposes what needs a second person.
// It refuses a table that has errors or open questions, or differs from the checked report. Setting an existing user's
// workplace account requires re-authentication. The response holds the new passwords, so it is not stored for a retry.
func (s *Service) importStaff(ctx context.Context, in *staffInput) (*rest.Reply[StaffReport], error) {
	v, change, err := s.readStaff(ctx, in)
	switch {
	case err != nil:
		return nil, err
	case len(v.Bad) > 0 || spreadsheet.CountUnanswered(v.Questions) > 0:
		return nil, procedure.Invalidf("staff.bad_lines", "表中仍有内容须更正或确认，未导入。")
	case v.Fingerprint != in.RawBody.Data().Fingerprint:
		return nil, procedure.Conflictf("staff.moved",
			"待导入内容与核对时不一致，相关数据可能已导入。请重新选择文件核对。")
	}

	if v.setsWorkplaceOfExistingUser(change) {
		if err := s.Auth.RequireProof(ctx); err != nil {
			return nil, err
		}
	}

	actor := access.From(ctx).Actor()
	if err := s.Tables.SaveTableAnswers(ctx, actor.Unit, v.Remembered(), actor.Title(), s.Clock.Now()); err != nil {
		return nil, err
	}
	passwords, err := FirstPasswords(&change)
	if err != nil {
		return nil, err
	}

	for i, p := range v.People {
		v.People[i].Password = passwords[p.User]
	}
	waiting, err := s.extractPostsForApproval(ctx, &change)
	if err != nil {
		return nil, err
	}
	defer s.Cases.Reseater().StaffChanged(ctx)

	if err := s.People.ApplyStaffing(ctx, change); err != nil {
		return nil, err
	}
	s.settleWorkplaces(ctx, v.Contacts)

	for _, rows := range waiting {
		// The passwords are in this response only, so it must not fail now. Importing the table again
		// proposes what is missing.
		if err := s.proposePost(ctx, rows); err != nil {
			s.Logger.ErrorContext(ctx, "an imported post has not been proposed", "error", err)
			v.Waiting = append(v.Waiting, rows[0].UnitName+"的"+rows[0].RoleName+"未提交复核，请重新导入")
		}
	}

	for _, p := range v.waitingPlacements {
		if err := s.proposePlacement(ctx, p); err != nil {
			s.Logger.ErrorContext(ctx, "an imported placement has not been proposed", "error", err)
			v.Waiting = append(v.Waiting, p.UnitName+"的"+p.RoleName+"：科室和上级的修改未提交复核，请重新导入")
		}
	}

	v.Unhanded = s.handOverDepartures(ctx, v)
	return rest.Answer(v), nil
}

// FirstPasswords generates a password for each new account, stores its hash in change, and returns the
// passwords by login.
func FirstPasswords(change *record.Staffing) (passwords map[string]string, err error) {
	passwords, change.Hashes = map[string]string{}, map[string]string{}
	for _, u := range change.Users {
		passwords[u.ID] = firstPasswordText()
		// Nobody guesses 80 random bits, however quick their hash is; a slow one would take minutes for a district.
		if change.Hashes[u.ID], err = auth.HashPublished(passwords[u.ID]); err != nil {
			return nil, err
		}
	}
	return passwords, nil
}

// firstPasswordText returns a random initial password that is easy to type from paper: four groups of four
// characters, without l and o.
func firstPasswordText() string {
	t := strings.NewReplacer("l", "8", "o", "9").Replace(strings.ToLower(rand.Text()))
	return t[:4] + "-" + t[4:8] + "-" + t[8:12] + "-" + t[12:16]
}

// addProposedPosts adds to known's users the appointments and placements that await a second person, so that an import
// does not propose them again.
func (s *Service) addProposedPosts(ctx context.Context, known staff.Known) error {
	const most = 5000 // more than a table has rows
	pending, err := s.Proposals.Proposals(ctx, known.Area, ops.Pending, "", most)
	if err != nil {
		return err
	}

	for _, p := range pending {
		var w record.Watched
		if p.IsRepair() || json.Unmarshal(p.Order, &w) != nil {
			continue
		}
		staff.Place(known.Users[w.User].Posts, w.Placements)
		if w.Post == nil {
			continue
		}
		if u, exists := known.Users[w.Post.User]; exists {
			u.Posts = slices.Concat(u.Posts, []record.Post{*w.Post}, w.Duties)
			known.Users[u.ID] = u
		}
	}

	return nil
}

// readStaff parses an uploaded staff table, and returns the report and the change to apply. The change lacks the
// workplace accounts and the placements that the administrator cannot set alone.
func (s *Service) readStaff(
	ctx context.Context, in *staffInput,
) (report StaffReport, change record.Staffing, err error) {
	form := in.RawBody.Data()
	content, err := rest.Upload(form.File, staff.MaxBytes)
	if err != nil {
		return report, change, err
	}

	answers, err := rest.ParseAnswers(form.Answers)
	if err != nil {
		return report, change, err
	}
	answers, err = spreadsheet.WithRemembered(ctx, s.Tables, access.From(ctx).Actor().Unit, answers)
	if err != nil {
		return report, change, err
	}

	known, err := staff.LoadKnown(ctx, s.Reader, access.From(ctx).Area, s.Clock.Today())
	if err != nil {
		return report, change, err
	}
	if err := s.addProposedPosts(ctx, known); err != nil {
		return report, change, err
	}

	currentReport, err := staff.Read(ctx, form.File.Filename, content, answers, known)
	if err != nil {
		return report, change, err
	}

	report = StaffReport{
		Units:       currentReport.Units,
		Same:        currentReport.Same,
		Summary:     currentReport.Summary,
		Custom:      currentReport.Custom,
		Added:       currentReport.Added,
		Misplaced:   currentReport.Misplaced[:min(len(currentReport.Misplaced), spreadsheet.MaxReported)],
		Fingerprint: idempotency.Digest(fmt.Sprint(currentReport.Staffing, currentReport.Departures)),
		Departures:  currentReport.Departures,
		Placed:      len(currentReport.Placements),
	}
	if err := s.markGuardedDepartures(ctx, report.Departures); err != nil {
		return report, change, err
	}

	for _, login := range slices.Sorted(maps.Keys(currentReport.Names)) {
		u := known.Users[login]
		report.Renamed = append(report.Renamed, u.Name+"（"+login+"）改为"+currentReport.Names[login])
		u.Name = currentReport.Names[login]
		known.Users[login] = u
	}

	if report.Contacts, err = s.holdBackWorkplaces(
		ctx, &currentReport.Staffing, known.Users, known.Contacts,
	); err != nil {
		return report, change, err
	}

	at := map[string]int{}
	for _, u := range currentReport.Users {
		at[u.ID] = len(report.People)
		report.People = append(report.People, StaffPerson{User: u.ID, Name: u.Name, New: true})
	}

	for _, p := range currentReport.Posts {
		if _, listed := at[p.User]; !listed {
			at[p.User] = len(report.People)
			report.People = append(report.People, StaffPerson{User: p.User, Name: known.Users[p.User].Name})
		}
		report.People[at[p.User]].Posts = append(report.People[at[p.User]].Posts, p)
	}

	waiting, err := s.extractPostsForApproval(ctx, &record.Staffing{Posts: currentReport.Posts})
	if err != nil {
		return report, change, err
	}
	for _, rows := range waiting {
		report.Waiting = append(report.Waiting,
			report.People[at[rows[0].User]].Name+"任"+rows[0].UnitName+"的"+rows[0].RoleName)
	}

	nameOf := func(login string) string {
		if i, listed := at[login]; listed {
			return report.People[i].Name
		}
		return known.Users[login].Name
	}

	if form.End {
		if report.ending, err = selectDepartures(report.Departures, form.Keep); err != nil {
			return report, change, err
		}
	}

	currentReport.Ends = map[string]string{}
	for _, d := range report.ending {
		currentReport.Ends[d.ID] = calendar.DateOf(s.Clock.Now()).AddDays(-1).String()
	}
	if report.waitingPlacements, err = s.extractPlacementsForApproval(ctx, &currentReport.Staffing, known); err != nil {
		return report, change, err
	}

	for _, p := range report.waitingPlacements {
		report.Waiting = append(report.Waiting, nameOf(p.User)+"："+p.Placement.Describe(nameOf(p.Superior)))
	}

	for _, d := range currentReport.Rosters(known) {
		setup, err := s.Reader.DistrictSetup(ctx, d.District.Code)
		if err != nil {
			return report, change, err
		}
		needs := slices.DeleteFunc(d.Roster.AllNeeds(s.proceduresInUse(d.District.Code, setup)),
			func(n vacancy.PostNeed) bool { return !n.Missing() })
		if len(needs) > 0 {
			report.Vacancies = append(report.Vacancies, DistrictVacancies{District: d.District.Name, Needs: needs})
		}
	}

	return report, currentReport.Staffing, nil
}
