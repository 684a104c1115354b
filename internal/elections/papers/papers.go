// Package papers defines the printed documents of elections, by-elections, recalls and Party elections. Each document
// is filled from the record, and exists only once its facts do.
package papers

import (
	"context"
	"embed"
	"encoding/json"
	"fmt"
	"time"

	"gongzhi/internal/document"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/roll"
)

//go:embed templates
var templates embed.FS

// The procedures that have documents.
const (
	kindElection   procedure.Kind = "election"
	kindByElection procedure.Kind = "by-election"
	kindRecall     procedure.Kind = "recall"
	kindParty      procedure.Kind = "party"
)

// Source supplies the data of documents that the case's form and events do not hold. All fields are required.
type Source struct {
	Hooks    map[procedure.Kind]elections.Hooks
	Counts   count.Reader
	Rolls    electorate.Reader
	Readings roll.Readings
	Rulings  func(context.Context) (elections.Rulings, error)
	// StoredForm returns a case's current form, with the names that may be withheld from the session. They
	// are only counted, and a winner's month of birth is printed only for its readers.
	StoredForm func(ctx context.Context, number string) ([]byte, error)
	// Struck returns who has been struck off a case's imported roll since its publication.
	Struck func(ctx context.Context, number string) ([]electorate.Struck, error)
	// RollGrowth returns how many more voters that roll has than at its publication.
	RollGrowth func(ctx context.Context, number string) (int, error)
	// MayReadRoll refuses a session that may not see who is on the roll of a community's case.
	MayReadRoll func(ctx context.Context, kase record.Case, community string) error
	// MayReadCards reports whether the session may read the identity numbers that were typed in a case.
	MayReadCards func(ctx context.Context, number string) (bool, error)
	// WasLastClerk reports whether the session's user was a clerk of a case until it closed.
	WasLastClerk func(ctx context.Context, kase record.Case) (bool, error)
}

// Kinds returns the kinds of document in the order in which an election needs them. It calls no dependency in s.
func Kinds(s Source) []document.Kind {
	return []document.Kind{
		s.defineBlankNomination(),
		s.defineNominations(),
		s.defineCommitteeVetting(),
		s.definePreselectionBallot(),
		s.defineVoterCards(),
		s.defineProxyForm(),
		s.defineProxyCards(),
		s.defineBallot(),
		s.defineBallotByOffice(),
		s.defineRecallBallot(),
		s.defineHandoutRegister(),
		s.defineCountSheet(),
		s.defineReport(),
		s.defineFiling(),
		s.defineCertificates(),
		s.defineHandover(),
		s.definePartyRequests(),
		s.definePartyReplies(),
		s.definePartyVetting(),
		s.definePartyBallot(),
		s.definePartyCountSheet(),
		s.definePartyReport(),
		s.defineSummary(),
	}
}

func electionKinds() []procedure.Kind          { return []procedure.Kind{kindElection, kindByElection} }
func electionAndRecallKinds() []procedure.Kind { return append(electionKinds(), kindRecall) }

func mustReadTemplate(name string) string {
	text, err := templates.ReadFile("templates/" + name + ".txt")
	if err != nil {
		panic(err) // the files are embedded, and a test reads them all
	}
	return string(text)
}

// Heading holds the placeholders that all documents of a residents' committee have.
type Heading struct {
	Election  string `doc:"选举名称" help:"如：槐荫社区第 7 届居民委员会换届选举"`
	Community string `doc:"社区" help:"社区当时的名称"`
	Organiser string `doc:"选举委员会" help:"如：槐荫社区居民选举委员会"`
}

func newHeading(community, subject string) Heading {
	return Heading{Election: community + subject, Community: community, Organiser: community + "居民选举委员会"}
}

func sampleHeading() Heading {
	return newHeading("示例社区", "第 7 届居民委员会换届选举")
}

// election is a case with its record.
type election struct {
	elections.Record
	kase document.Case
}

// heading returns the heading with the name that the community had at a time.
func (e election) heading(at time.Time) Heading {
	return newHeading(e.kase.UnitName(e.Community, at), e.Subject)
}

func (e election) isRecall() bool { return e.kase.Kind == kindRecall }

// listFromRecord returns a document.Spec.List function that reads the case's elections.Record, if it has one,
// and passes it to of.
func listFromRecord[T any](
	s Source, of func(context.Context, election) ([]document.Document[T], error),
) func(context.Context, document.Case) ([]document.Document[T], error) {
	return func(ctx context.Context, c document.Case) ([]document.Document[T], error) {
		readRecord := s.Hooks[c.Kind].Record
		if readRecord == nil {
			return nil, nil
		}
		r, err := readRecord(c.Form, c.Events)
		if err != nil {
			return nil, fmt.Errorf("the papers of %s: %w", c.Number, err)
		}
		return of(ctx, election{r, c})
	}
}

// listUntilUsed is listFromRecord for a document that is needed only until the votes are counted. If of lists nothing
// and a count is confirmed, it lists one placeholder that is marked as used.
func listUntilUsed[T any](
	s Source, of func(context.Context, election) ([]document.Document[T], error),
) func(context.Context, document.Case) ([]document.Document[T], error) {
	return listFromRecord(s, func(ctx context.Context, e election) ([]document.Document[T], error) {
		docs, err := of(ctx, e)
		if len(docs) == 0 && len(e.Counts) > 0 {
			docs = []document.Document[T]{{Used: true}}
		}
		return docs, err
	})
}

// checkVoterAccess refuses a user who may not see the voters of a case. A recall has no roll, so everybody passes.
func (s Source) checkVoterAccess(ctx context.Context, c document.Case) error {
	if c.Kind == kindRecall {
		return nil
	}
	var form struct{ Community string }
	if err := json.Unmarshal(c.Form, &form); err != nil {
		return fmt.Errorf("the form of %s: %w", c.Number, err)
	}
	return s.MayReadRoll(ctx, c.Case, form.Community)
}

// listOnceKnown returns a list of d alone, dated f.At, if fact f has happened. Otherwise it returns a placeholder with
// the text f.WaitsFor, or nil if that text is empty or the case has ended.
func listOnceKnown[T any](c document.Case, f elections.Fact, d document.Document[T]) []document.Document[T] {
	switch {
	case f.Known():
		d.At = f.At
		return []document.Document[T]{d}
	case f.WaitsFor != "" && c.State.Open():
		return []document.Document[T]{{Title: d.Title, WaitsFor: f.WaitsFor}}
	}
	return nil
}

// newDocument returns a document whose data need no further reads.
func newDocument[T any](id, title string, data func() T) document.Document[T] {
	return document.Document[T]{ID: id, Title: title, Data: func(context.Context) (T, error) { return data(), nil }}
}

// blanks returns n empty lines for a template to repeat.
func blanks(n int64) []string { return make([]string, max(n, 0)) }
