package cases

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/cases/payouts"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules/identity"
)

// This file reads the forms of many cases in batches. It builds a Loaded for each case from the batch, so that the
// rules of the case's page decide what the user may read.

// formBatchSize is how many cases are read at once.
const formBatchSize = 500

// ShownForm is the current form of a case as its page shows it to the user.
type ShownForm struct {
	Number     string          // of the case
	Schema, UI json.RawMessage // of the case's version
	Values     json.RawMessage
	Hidden     []string // the fields of which the user may read nothing
	Replies    []Reply  // the answers to the resident, oldest first
	Paid       payouts.PaidTotal
	// IsUnreadable is set if the case cannot be read. Only Number is then set.
	IsUnreadable bool
}

// EachShownForm calls use with the form of each of some cases in turn. The session must see them.
func (s *Service) EachShownForm(ctx context.Context, list []record.Case, use func(ShownForm) error) error {
	if len(list) == 0 {
		return nil
	}
	reader := s.newFormReader(list, payouts.HasPayments)

	for part := range slices.Chunk(list, formBatchSize) {
		forms, err := withoutUnreadable(ctx, part, func(list []record.Case) (map[string]ShownForm, error) {
			return reader.showAll(ctx, list)
		})
		if err != nil {
			return err
		}
		for _, kase := range part {
			shown, isRead := forms[kase.Number]
			shown.Number, shown.IsUnreadable = kase.Number, !isRead
			if err := use(shown); err != nil {
				return err
			}
		}
	}
	return nil
}

// withoutUnreadable returns what read makes of those of some cases that can be read, and notes the others.
func withoutUnreadable[T any](
	ctx context.Context, list []record.Case, read func([]record.Case) (T, error),
) (none T, _ error) {
	for len(list) > 0 {
		found, err := read(list)
		unreadable, _ := damage.Split(err)
		others := slicex.Filter(list, func(c record.Case) bool { return !slices.Contains(unreadable, c.Number) })
		if len(others) == len(list) || damage.Skip(ctx, err) != nil {
			return found, err
		}
		list = others
	}
	return none, nil
}

// showAll returns the forms of some cases, by number.
func (r *formReader) showAll(ctx context.Context, list []record.Case) (map[string]ShownForm, error) {
	batch, err := r.readBatch(ctx, list)
	if err != nil {
		return nil, err
	}

	forms := map[string]ShownForm{}
	for _, loaded := range batch.cases {
		if batch.restricted[loaded.Case.Number] {
			if loaded, err = r.addReadersRights(ctx, batch, loaded); err != nil {
				return nil, fmt.Errorf("the readers of %s: %w", loaded.Case.Number, err)
			}
		}
		shown, err := batch.show(loaded)
		if err != nil {
			return nil, fmt.Errorf("the application of %s: %w", loaded.Case.Number, err)
		}

		newReading(ctx, loaded.Case, batch.private[loaded.Case.Number]).NoteForm(shown.Values)
		if shown.Replies, err = r.service.loadReplies(ctx, loaded); err != nil {
			return nil, err
		}
		forms[loaded.Case.Number] = shown
	}
	return forms, nil
}

// HasReplies reports whether a procedure has an answer that is meant for the resident.
func HasReplies(p procedure.Procedure) bool {
	return slices.ContainsFunc(p.Stages, func(stage procedure.Stage) bool {
		return slices.ContainsFunc(stage.Options, func(o procedure.Option) bool { return o.Told })
	})
}

// withoutShared returns hidden without the fields that the applicant has shared, if the user has held a task.
func (loaded Loaded) withoutShared(hidden []string, form json.RawMessage) []string {
	if !loaded.IsUnrecorded && slices.ContainsFunc(loaded.Tasks, loaded.HoldsTask) {
		return loaded.Proc.Unshared(hidden, form)
	}
	return hidden
}

// formReader keeps what the batches of one list share.
type formReader struct {
	service  *Service
	oldest   string                     // the number of the case that was filed first
	versions map[versionKey]formVersion // see findVersion
	staff    map[string][]record.User   // by unit: all who have worked there since the oldest case was filed
	// wantsPayments chooses the procedures whose payments are read.
	wantsPayments func(procedure.Procedure) bool
}

// newFormReader returns a reader for a list of at least one case.
func (s *Service) newFormReader(list []record.Case, wantsPayments func(procedure.Procedure) bool) *formReader {
	oldest := slices.MinFunc(list, func(a, b record.Case) int { return a.StartedAt.Compare(b.StartedAt) })
	return &formReader{
		service:       s,
		oldest:        oldest.Number,
		versions:      map[versionKey]formVersion{},
		staff:         map[string][]record.User{},
		wantsPayments: wantsPayments,
	}
}

// formVersion is a procedure in the version and with the rules of some cases.
type formVersion struct {
	proc         procedure.Procedure
	filed        procedure.Filing
	private      map[string][]string // see procedure.Private
	isRestricted bool                // it has private fields, or it withholds names or opinions
	hasReplies   bool                // see HasReplies
	hasPayments  bool                // see formReader.wantsPayments
}

// versionKey is equal for cases that have the same formVersion.
type versionKey struct {
	kind             procedure.Kind
	version          int
	steps            procedure.StepsVersion
	pack             string
	figures, sources string // as JSON
}

// versionKeyOf returns the key of a case from its first event. It leaves the rules as text, because decoding them for
// each case would take a third of an export's time.
func versionKeyOf(kase record.Case, start procedure.Event) (versionKey, error) {
	var started struct {
		Filing struct {
			Pack                    string
			Figures, Sources, Facts json.RawMessage
		}
	}
	if err := json.Unmarshal(start.Data, &started); len(start.Data) > 0 && err != nil {
		return versionKey{}, damage.Of(kase.Number, err)
	}

	filed := started.Filing
	return versionKey{
		kind:    kase.Kind,
		version: kase.Version,
		steps:   procedure.Filing{Facts: filed.Facts}.StepsVersion(),
		pack:    filed.Pack,
		figures: string(filed.Figures),
		sources: string(filed.Sources),
	}, nil
}

// formBatch is what has been read of some cases.
type formBatch struct {
	cases      []Loaded
	forms      map[string]json.RawMessage
	private    map[string]map[string][]string // by case: see procedure.Private
	restricted map[string]bool                // the cases of a restricted version
	clerked    []string
	paidEvents map[string][]procedure.Event // of the cases that have a paying task
}

// readBatch reads the forms of some cases, their tasks if those can hold replies or payments, and for restricted forms
// what decides who reads them.
func (r *formReader) readBatch(ctx context.Context, list []record.Case) (batch formBatch, err error) {
	s := r.service
	numbers := slicex.Map(list, func(c record.Case) string { return c.Number })
	if batch.forms, err = s.Lists.CurrentForms(ctx, numbers); err != nil {
		return batch, err
	}
	starts, err := s.Lists.FirstEvents(ctx, numbers)
	if err != nil {
		return batch, err
	}

	batch.restricted = map[string]bool{}
	batch.private = map[string]map[string][]string{}
	needsTasks := false
	for _, kase := range list {
		version, err := r.findVersion(ctx, kase, starts[kase.Number])
		if err != nil {
			return batch, err
		}
		batch.cases = append(batch.cases, Loaded{
			Now:   s.Clock.Now(),
			Proc:  version.proc,
			Filed: version.filed,
			Case:  kase,
		})
		if version.isRestricted {
			batch.restricted[kase.Number] = true
			batch.private[kase.Number] = version.private
		}
		needsTasks = needsTasks || version.isRestricted || version.hasReplies || version.hasPayments
	}
	if !needsTasks {
		return batch, nil
	}

	tasks, err := s.Lists.TasksOfCases(ctx, numbers)
	if err != nil {
		return batch, err
	}
	for i, kase := range list {
		batch.cases[i].Tasks = tasks[kase.Number]
	}
	if batch.paidEvents, err = r.readPaidEvents(ctx, batch.cases); err != nil {
		return batch, err
	}
	if len(batch.restricted) == 0 {
		return batch, nil
	}

	readers, err := access.From(ctx).ForCases(list, func(scope record.Scope) (map[string]bool, error) {
		return s.Reader.Visible(ctx, scope, numbers)
	})
	if err != nil {
		return batch, err
	}
	for i := range list {
		batch.cases[i].Who = readers[i]
	}

	batch.clerked, err = s.Lists.CasesWithClerks(ctx, numbers)
	return batch, err
}

// findVersion returns the procedure of a case, whose first event is start. It is built once for all cases with the
// same version and rules.
func (r *formReader) findVersion(ctx context.Context, kase record.Case, start procedure.Event) (formVersion, error) {
	key, err := versionKeyOf(kase, start)
	if version, isKnown := r.versions[key]; isKnown || err != nil {
		return version, err
	}

	loaded := Loaded{Case: kase}
	if loaded.Proc, err = r.service.ProcedureOf(ctx, kase.Kind, kase.Version); err != nil {
		return formVersion{}, err
	}
	if loaded, err = r.service.applyPinnedRules(ctx, loaded); err != nil {
		return formVersion{}, err
	}
	private, err := loaded.Proc.Private()

	r.versions[key] = formVersion{
		proc:         loaded.Proc,
		filed:        loaded.Filed,
		private:      private,
		isRestricted: len(private) > 0 || !loaded.Proc.Withheld.IsEmpty(),
		hasReplies:   HasReplies(loaded.Proc),
		hasPayments:  r.wantsPayments(loaded.Proc),
	}
	return r.versions[key], err
}

// show returns the form of one of a batch's cases without what the user may not read. A restricted case must have
// passed addReadersRights.
func (batch formBatch) show(loaded Loaded) (ShownForm, error) {
	form := batch.forms[loaded.Case.Number]
	shown := ShownForm{Number: loaded.Case.Number, Schema: loaded.Proc.Schema, UI: loaded.Proc.UI, Values: form}
	paidEvents := batch.paidEvents[loaded.Case.Number]
	if !batch.restricted[loaded.Case.Number] {
		shown.Paid = loaded.Ledger().AddUpPaid(paidEvents, nil)
		return shown, nil
	}

	hidden, err := loaded.HiddenFields()
	if err != nil {
		return ShownForm{}, err
	}

	hidden = loaded.withoutShared(hidden, form)
	shown.Hidden = loaded.whollyHidden(hidden)
	shown.Paid = loaded.Ledger().AddUpPaid(paidEvents, hidden)
	shown.Values = withoutNames(form, loaded.Withheld.Names)
	if len(hidden) > 0 {
		shown.Values, err = loaded.withOwnRows(shown.Values, hidden)
	}
	return shown, err
}

// addReadersRights adds to a case what loadDesk adds. It queries only for a case that has clerks, names from a roll,
// an open approval of a typed sum, or a party who may be the user.
func (r *formReader) addReadersRights(ctx context.Context, batch formBatch, loaded Loaded) (_ Loaded, err error) {
	s := r.service
	form := func() (json.RawMessage, error) { return batch.forms[loaded.Case.Number], nil }
	if loaded.uncomputed, err = uncomputedFields(loaded.Proc, form); err != nil {
		return loaded, err
	}
	if loaded.correctors, err = s.loadCorrectors(ctx, loaded); err != nil {
		return loaded, err
	}
	if loaded.authors, err = s.loadAuthors(ctx, loaded); err != nil {
		return loaded, err
	}

	if loaded.Parties, err = s.listNamedParties(ctx, loaded.Proc, form); err != nil {
		return loaded, err
	}
	if loaded.Parties, err = r.withPastStaffIfReader(ctx, loaded); err != nil {
		return loaded, err
	}

	if loaded.Proc.Clerks.HoldTasks || slices.Contains(batch.clerked, loaded.Case.Number) {
		if loaded, err = s.loadClerks(ctx, loaded); err != nil {
			return loaded, err
		}
	}
	if loaded.Proc.Withheld.IsEmpty() {
		return loaded, nil
	}
	return s.applyWithheld(ctx, loaded)
}

// withPastStaffIfReader returns the parties of a case, and adds the past staff only if the user may be among them.
func (r *formReader) withPastStaffIfReader(ctx context.Context, loaded Loaded) (_ []procedure.Party, err error) {
	s := r.service
	for _, party := range loaded.Parties {
		if party.User != "" {
			continue
		}
		unit := cmp.Or(party.Unit, loaded.Case.Unit)
		if _, isRead := r.staff[unit]; !isRead {
			if r.staff[unit], err = s.People.StaffSinceFiling(ctx, r.oldest, unit, s.Clock.Today()); err != nil {
				return nil, err
			}
		}

		for _, user := range r.staff[unit] {
			isMeant := party.Name == "" || identity.SameName(party.Name, user.Name)
			if isMeant && loaded.readsAs(user.ID) {
				return s.withPastStaff(ctx, loaded.Case.Number, loaded.Parties)
			}
		}
	}
	return loaded.Parties, nil
}

// readsAs reports whether a recusal of an account applies to the session: see checkStageRecusal.
func (loaded Loaded) readsAs(user string) bool {
	for _, holder := range loaded.Who.TokenHolders {
		if holder.User.ID == user {
			return true
		}
	}
	for _, delegation := range loaded.Who.Represents {
		if delegation.From == user {
			return true
		}
	}
	return loaded.Who.User.ID == user
}
