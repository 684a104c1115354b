// Package electionstest sets up elections in the test servers (worlds) of package servertest.
package electionstest

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	electionactivities "gongzhi/activities/elections"
	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/byelection"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/departure"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/elections/party"
	"gongzhi/internal/elections/recall"
	electionstore "gongzhi/internal/elections/store"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/roll"
	"gongzhi/internal/store"
	"gongzhi/rules"
	"gongzhi/rules/identity"
	electionapi "gongzhi/server/elections"
	"gongzhi/server/servertest"
)

const (
	// AtStation is the request body of a handout; RefillNumber is the case number of the by-election.
	AtStation    = `{"station":"第一投票站"}`
	RefillNumber = "XW-BX-2026-001"
)

// OnTheDay returns an election on its day: the roll is settled, and nobody has voted yet.
func OnTheDay(t *testing.T) *servertest.World {
	t.Helper()
	w := Enrolled(t)
	_, err := Store(w).SettleElectorate(t.Context(), ElectionNumber)
	require.NoError(t, err)
	return w
}

// Refilling returns a by-election after that election, without a roll yet.
func Refilling(t *testing.T) *servertest.World {
	t.Helper()
	w := OnTheDay(t)
	form := byelection.Form{Size: 5, Stay: []election.Member{{Name: "甲", Office: rules.Chair, Sex: "male"}}}
	form.Version = byelection.Procedure().Versions().Latest()
	form.Community = "0101"
	form.Mode = rules.AllVoters
	form.Members = 4
	form.Day = calendar.Date{Year: 2027, Month: 5, Day: 30}
	facts, err := form.Facts(rules.District{}, calendar.Official(), "槐荫社区", "梧桐里街道")
	require.NoError(t, err)
	require.Equal(t, RefillNumber, Files(w, t, byelection.Kind, "BX", form, facts))
	return w
}

// VotersFile is a roll of three people.
const VotersFile = "姓名,证件号码,居民小组,房号,类别,登记参选\n示例-陈一,990101196103020011,1组,3-1-201,本地户籍,是\n示例-林二,990101198811200020,1组,3-1-202,非户籍常住,是\n" +
	"示例-吴四,990101200811230043,2组,5-2-102,本地户籍,是\n"

// Enrolled returns an election with an imported roll.
func Enrolled(t *testing.T) *servertest.World {
	t.Helper()
	w := Electing(t)
	Bring(w, t, "committee", ElectionNumber, VotersFile, map[string]string{"accept": "true"})
	return w
}

// Bring imports a roll through the API as a user.
func Bring(v *servertest.World, t *testing.T, login, number, file string, fields map[string]string) {
	t.Helper()
	servertest.Expect(t, http.StatusOK, v.As(login).Roll("/elections/"+number+"/roll", "名单.csv", []byte(file), fields))
}

// ElectionNumber is the case number of the sample election.
const ElectionNumber = "XW-XJ-2026-001"

// Electing returns a world in which the residents of 槐荫 have voted, and nobody has entered a count
// sheet yet.
func Electing(t *testing.T) *servertest.World {
	t.Helper()
	return ElectingWithHooks(t, nil)
}

// ElectingWithHooks is Electing with the hooks of some procedures replaced.
func ElectingWithHooks(t *testing.T, replaced map[procedure.Kind]elections.Hooks) *servertest.World {
	t.Helper()
	v := servertest.NewLive(t, func(c *servertest.Config) {
		c.PublicURL = "https://vote.example"
		configure(c, replaced)
	})
	day, err := calendar.ParseDate("2026-11-22")
	require.NoError(t, err)

	form := election.Form{
		Version:   election.Procedure().Versions().Latest(),
		Community: "0101",
		Term:      7,
		Day:       day,
		Chooser:   election.Representatives,
		Mode:      rules.AllVoters,
		Voters:    100,
		Chairs:    1,
		Members:   4,
		Stations:  []election.Station{{Name: "第一投票站", Place: "居委会"}},
		People:    []election.Person{{Name: "甲", Office: rules.Chair}, {Name: "乙", Office: rules.Chair}},
	}

	facts, err := form.Facts(rules.District{}, calendar.Official(), "槐荫社区", "梧桐里街道")
	require.NoError(t, err)
	require.Equal(t, ElectionNumber, Files(v, t, election.Kind, "XJ", form, facts))
	v.Record(ElectionNumber, procedure.CaseCopied, procedure.Copied{
		Copy: ElectionNumber + ".2",
		Why:  "请做好准备",
		To:   procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector},
	})

	acts, opening := Tallying(v, t)
	require.NoError(t, acts.OpenBallot(t.Context(), opening))
	return v
}

// Files files an election case as the street office, and returns its number.
func Files(v *servertest.World, t *testing.T, kind procedure.Kind, prefix string, form, facts any) string {
	t.Helper()
	pack, err := rules.Load(election.PackID)
	require.NoError(t, err)
	require.Contains(t, v.App.Cases.Intakes, kind, "With must add the procedure")
	filing := procedure.Filing{
		Kind:      kind,
		Version:   1,
		District:  "XW",
		Initiator: servertest.Actor("street"),
		Pack:      pack.ID,
		Clock:     procedure.RealClock(),
		Figures:   pack.Values(),
	}

	filing.Facts, err = json.Marshal(facts)
	require.NoError(t, err)
	raw, err := json.Marshal(form)
	require.NoError(t, err)
	return v.FileCase(servertest.Case{Filing: filing, Prefix: prefix, Title: string(kind), Form: string(raw)})
}

// Tallying returns the activities and the input with which the workflow would open and count the first
// ballot.
func Tallying(v *servertest.World, t *testing.T) (*electionactivities.Counts, count.Opening) {
	filing, err := v.Store.CaseFiling(t.Context(), ElectionNumber)
	require.NoError(t, err)
	pack, err := rules.Load(election.PackID)
	require.NoError(t, err)

	acts := &electionactivities.Counts{
		Store: Store(v),
		Now:   v.App.Clock.Now,
		Filed: func(_ context.Context, number string) (*procedure.Filed, error) {
			return &procedure.Filed{Number: number, Kind: election.Kind, Form: filing.Form}, nil
		},
		Voters: func(context.Context, string) (int64, error) { return 0, nil },
		Hooks:  map[procedure.Kind]elections.Hooks{election.Kind: {Elect: election.Hooks(nil).Elect}},
	} // the others would read the roll
	return acts, count.Opening{
		Number:  ElectionNumber,
		N:       1,
		Kind:    count.First,
		Day:     calendar.Date{Year: 2026, Month: 11, Day: 22},
		Figures: pack.Values(),
	}
}

// CountSheet returns the request body of the only station's count sheet. It includes a write-in, and explains the
// ballots that have no vote.
func CountSheet(returned int) string {
	raw, _ := json.Marshal(electionapi.CountInput{
		Station:     "第一投票站",
		Explanation: "空白票没有登记",
		Women:       []string{"丙"},
		Count: rules.CountSheet{
			Issued:   80,
			Returned: int64(returned),
			Offices: []rules.OfficeCount{
				{Office: rules.Chair, Votes: []rules.Votes{{Name: "甲", For: 50}, {Name: "乙", For: 20}}},
				{Office: rules.Member, Votes: []rules.Votes{{Name: "丙", For: 60}}},
			},
		},
	})
	return string(raw)
}

// With adds elections to a world: the handlers, and the procedures that their tests file.
func With(c *servertest.Config) { configure(c, nil) }

// withoutReads removes from an intake the functions that read data and are called on every page and every change of
// staff. The intakes of these tests have no store to read from.
func withoutReads(intake hook.Intake) hook.Intake {
	intake.FindGone = nil
	intake.RefusedAnswers = nil
	return intake
}

// noCases finds no case, so that a result has no rulings. It can read nothing else.
type noCases struct{ elections.Reads }

func (noCases) Filed(context.Context, string) (*procedure.Filed, error) { return nil, nil }

func configure(c *servertest.Config, replaced map[procedure.Kind]elections.Hooks) {
	servertest.WithProcedure(election.Procedure(), withoutReads(election.Intake(noCases{})))(c)
	servertest.WithProcedure(byelection.Procedure(), withoutReads(byelection.Intake(noCases{})))(c)
	servertest.WithProcedure(departure.Procedure(), departure.Intake(nil))(c)
	servertest.WithProcedure(recall.Procedure(), withoutReads(recall.Intake(nil)))(c)

	c.Features = append(c.Features, func(w *servertest.World) servertest.Feature {
		a := w.App
		s := Store(w)
		hooks := hooksOf(w)
		maps.Copy(hooks, replaced)
		return electionapi.New(electionapi.Deps{
			QueueMessages: func(context.Context, []notify.Message) error { return nil },
			Access:        a.Access,
			Cases:         a.Cases,
			Reader:        a.Reader,
			Counting:      s,
			Electorates:   s,
			Terms:         s,
			Hooks:         hooks,
			TableAnswers:  w.Store,
			Readings:      roll.Readings{AuditLog: w.Store},
			Proxies:       a.Auth.Proxies,
			Clock:         a.Clock,
			Logger:        a.Logger,
			PeopleKey: func(_ context.Context, scope string) (identity.Key, error) {
				return sha256.Sum256([]byte(scope)), nil
			},
		})
	})
}

// Voters returns the lines of a roll, numbered from 1.
func Voters(from, to int) []electorate.Elector {
	var all []electorate.Elector
	for i := from; i <= to; i++ {
		all = append(all, electorate.Elector{
			Name:   fmt.Sprintf("示例-选%d", i),
			ID:     "990101********0015",
			Group:  fmt.Sprintf("%d组", 1+(i-1)/10),
			Home:   fmt.Sprintf("%d-101", i),
			Kind:   electorate.Local,
			Prints: electorate.Prints{Number: fmt.Sprintf("n%d", i), Shown: fmt.Sprintf("s%d", i)},
		})
	}
	electorate.AssignNumbers(all)
	return all
}

// Store returns the store of elections on a world's database.
func Store(v *servertest.World) *electionstore.Store { return electionstore.New(v.Core, hooksOf(v)) }

// hooksOf returns the procedures' hooks. They can read what the core store has, such as events and the calendar,
// and the rulings.
func hooksOf(w *servertest.World) map[procedure.Kind]elections.Hooks {
	r := coreReads{Reader: w.Core.Reader(), RulingReader: electionstore.New(w.Core, nil)}
	return map[procedure.Kind]elections.Hooks{
		election.Kind:   election.Hooks(r),
		byelection.Kind: byelection.Hooks(r),
		departure.Kind:  departure.Hooks(r),
		recall.Kind:     recall.Hooks(r),
		party.Kind:      party.Hooks(r),
	}
}

type coreReads struct {
	*store.Reader
	elections.RulingReader
	otherReads
}

type otherReads struct{ elections.Reads }

// GroupsOn returns no residents' groups, because the core store has no rolls.
func (coreReads) GroupsOn(context.Context, string) ([]string, error) { return nil, nil }
