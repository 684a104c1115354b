package api

import (
	"context"
	"slices"
	"time"

	"gongzhi/features/polls/ballot"
	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// A vote has one task for all paper ballots that wait for their second entry. The sheets decide who holds it: signalSecondEntryTask
// compares them with the case's tasks and signals the difference. It runs after each entry and with the reminders.

// secondEntryPause is the least time between two such tasks. Two people who enter side by side would otherwise open one for each ballot.
const secondEntryPause = time.Hour

// sampledSheets is how many waiting sheets decide who holds the task.
const sampledSheets = 50

// refreshSecondEntryTask updates a poll's task for second entries after a sheet has changed. A failure is only logged: the
// reminders repeat the update.
func (h *Handlers) refreshSecondEntryTask(ctx context.Context, m loadedPoll) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	if err := h.signalSecondEntryTask(ctx, m.kase, m.poll, true); err != nil {
		h.Logger.WarnContext(ctx, "the task of the second entry is not up to date", "case", m.poll.Number, "error", err)
	}
}

// signalSecondEntryTask signals the workflow to open, reassign or close the task for second entries, to match the waiting sheets. It
// opens or reassigns at most one per secondEntryPause. Outside that pause, justEntered closes even a task not yet recorded as open.
func (h *Handlers) signalSecondEntryTask(ctx context.Context, kase record.Case, p ballot.Poll, justEntered bool) error {
	if h.Signal == nil {
		return nil
	}
	sheets, err := h.Store.WaitingSheets(ctx, p.Number, sampledSheets)
	if err != nil {
		return err
	}
	tasks, err := h.Reader.CaseTasks(ctx, p.Number)
	if err != nil {
		return err
	}
	var last record.Task
	for _, t := range tasks {
		if t.Stage == procedure.SecondEntryStage && t.Parent == "" {
			last = t
		}
	}
	open := last.ID != "" && last.Unfinished()
	paused := last.ID != "" && h.Clock.Now().Sub(last.OpenedAt) < secondEntryPause
	if len(sheets) == 0 {
		if !open && (paused || !justEntered) {
			return nil
		}
		return h.Signal(ctx, []string{p.Number}, procedure.SheetSignal, procedure.Holder{})
	}
	if paused {
		return nil
	}
	staff, err := h.loadEntryStaff(ctx, kase, p)
	if err != nil {
		return err
	}
	posts := staff.chooseRoles(sheets)
	if open && (slices.Contains(posts, last.Holder.Role) || staff.isTransferred(last.Holder)) {
		return nil
	}
	return h.Signal(ctx, []string{p.Number}, procedure.SheetSignal, procedure.Holder{Unit: kase.Unit, Role: posts[0]})
}

// enterer is a person who may enter ballots of a poll.
type enterer struct {
	record.User
	posts    []procedure.Role // at the organising unit
	doorOnly bool             // a canvasser without a post that enters paper
}

// entryStaff is everybody who may enter ballots of a poll today.
type entryStaff struct {
	people    []enterer
	roles     []procedure.Role // the roles that enter paper ballots, by preference: the count's witness, the organiser, the others
	organiser procedure.Role
}

func (h *Handlers) loadEntryStaff(ctx context.Context, kase record.Case, p ballot.Poll) (entryStaff, error) {
	of, _ := h.Cases.Procedure(kase.Kind)
	users, err := h.loadDoorWitnesses(ctx, loadedPoll{kase: kase, proc: of, poll: p})
	if err != nil {
		return entryStaff{}, err
	}
	units, err := h.Access.Units(ctx)
	if err != nil {
		return entryStaff{}, err
	}
	staff := entryStaff{organiser: kase.InitiatorRole}
	staff.roles = append([]procedure.Role{procedure.Witness, kase.InitiatorRole}, access.Enterers(of)...)
	enters := func(post record.Post) bool { return access.Serves(post, access.Enterers(of), p.Unit, units) }
	for _, u := range users {
		person := enterer{User: u, doorOnly: !h.holdsPost(u, enters)}
		for _, role := range access.Enterers(of) {
			if h.holdsPost(u, func(post record.Post) bool { return post.Role == role && post.Unit == kase.Unit }) {
				person.posts = append(person.posts, role)
			}
		}
		staff.people = append(staff.people, person)
	}
	return staff, nil
}

// chooseEnterers returns the users to ask for a sheet's next entry: the first of these groups with a user whom the sheet admits, or nil.
// The order is: the authors of differing entries; a door ballot's two people; the count's witness; the unit's other posts; the street.
func (staff entryStaff) chooseEnterers(s ballot.Sheet) []enterer {
	preferences := []func(enterer) bool{
		func(e enterer) bool {
			return s.State == ballot.SheetDifferent && (e.ID == s.First.By || e.ID == s.Second.By)
		},
		func(e enterer) bool { return s.IsWitness(e.ID, e.Name) || e.ID == nextDoorEnterer(s) },
		func(e enterer) bool { return slices.Contains(e.posts, procedure.Witness) },
		func(e enterer) bool { return len(e.posts) > 0 },
		func(e enterer) bool { return !e.doorOnly },
	}
	for _, preferred := range preferences {
		var people []enterer
		for _, e := range staff.people {
			if preferred(e) && s.Admits(e.ID, e.Name) {
				people = append(people, e)
			}
		}
		if len(people) > 0 {
			return people
		}
	}
	return nil
}

// chooseRoles returns the unit's roles that are held by a user chosen for one of the sheets, the preferred one first. If there is
// none, it returns the role of the organiser, who can set a ballot aside.
func (staff entryStaff) chooseRoles(sheets []ballot.WaitingSheet) []procedure.Role {
	asked := map[procedure.Role]bool{}
	for _, s := range sheets {
		for _, e := range staff.chooseEnterers(s.Sheet) {
			for _, role := range e.posts {
				asked[role] = true
			}
		}
	}
	if len(asked) == 0 {
		return []procedure.Role{staff.organiser}
	}
	return slices.DeleteFunc(slices.Clone(staff.roles), func(role procedure.Role) bool { return !asked[role] })
}

// isTransferred reports whether a task with holder h was handed on: to a named user, up to the street, or to a role outside staff.roles.
func (staff entryStaff) isTransferred(h procedure.Holder) bool {
	escalated := h.Role == procedure.StreetOffice && h.Role != staff.organiser
	return h.User != "" || escalated || !slices.Contains(staff.roles, h.Role)
}

// organiserOf returns the post that filed a poll's case.
func organiserOf(kase record.Case) procedure.Holder {
	role := kase.InitiatorRole
	return procedure.Holder{Unit: kase.Unit, UnitName: kase.UnitName, Role: role, RoleName: role.Title()}
}
