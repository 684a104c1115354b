package workflowtest

import (
	"flag"
	"maps"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/hook"
	"gongzhi/workflows/caserun"
)

var onlyKind = flag.String("kind", "", "check only the scripts and histories of this kind of procedure")

// Family has the workflows of one package, and the scripts that test them.
type Family struct {
	Workflows map[procedure.Kind]caserun.Func
	// Procedures is empty for definitions, and for workflows that exist only in tests.
	Procedures map[procedure.Kind]BuiltIn
	// Scripts returns the main paths, which get every check.
	Scripts func() []Script
	// Variants derives further paths, which have only a transcript and histories. It may be nil.
	Variants func(main []Script) []Script
	// Fake serves the scripts that have none of their own. It may be nil.
	Fake Fake
	// ServerAmendments names the amendments that change only what the server allows, so that no step follows from them.
	ServerAmendments []string

	firstPlays sync.Map // a *firstPlay for each name of a script
}

// BuiltIn is a built-in procedure.
type BuiltIn struct {
	Declare func() procedure.Procedure
	Intake  hook.Intake
	// SharedWaits names waits of another procedure with which this one shares amendments.
	SharedWaits []string
}

// Fake replaces the activities of a feature. They are its other exported methods.
type Fake interface {
	Clone() Fake
}

// AllScripts returns every script that has a transcript and a history.
func (f *Family) AllScripts() []Script {
	if f.Variants == nil {
		return f.Scripts()
	}
	return append(f.Scripts(), f.Variants(f.Scripts())...)
}

// Script returns the script of a name. The caller may change it.
func (f *Family) Script(name string) Script {
	return NewScriptSet(f.AllScripts()).Get(name)
}

// Check runs the checks that all families share. With -short it leaves out the group Slow, which make test-all runs.
func (f *Family) Check(t *testing.T) {
	main := ofChosenKind(f.Scripts())
	all := ofChosenKind(f.AllScripts())
	require.NotEmpty(t, all, "no script is of the kind %q", *onlyKind)
	newest, earlier := f.chosenHistories(t)
	hasBuiltIns := len(f.Procedures) > 0
	hasPages := hasBuiltIns || f.Workflows[procedure.Interpreter] != nil

	checkEach(t, "Transcripts", all, f.checkTranscript)
	f.replayEach(t, "NewestHistories", newest)
	if hasBuiltIns {
		require.ElementsMatch(t, slices.Collect(maps.Keys(f.Workflows)), slices.Collect(maps.Keys(f.Procedures)))
		checkEach(t, "Forecasts", main, f.checkForecasts)
		t.Run("Amendments", func(t *testing.T) {
			t.Parallel()
			f.checkAmendments(t, main)
		})
	}

	t.Run("Slow", func(t *testing.T) {
		if testing.Short() {
			t.Skip("-short leaves out these slow checks")
		}
		t.Parallel()

		checkEach(t, "SecondPlay", main, f.checkSecondPlay)
		f.replayEach(t, "EarlierHistories", earlier)
		if hasPages {
			checkEach(t, "Buttons", main, f.CheckButtons)
		}
	})
}

// isChosen reports whether the flag -kind includes a kind.
func isChosen(kind procedure.Kind) bool {
	return *onlyKind == "" || *onlyKind == string(kind)
}

func ofChosenKind(scripts []Script) []Script {
	return slices.DeleteFunc(scripts, func(s Script) bool { return !isChosen(s.Filing.Kind) })
}

// checkEach runs a check on each script, in parallel.
func checkEach(t *testing.T, name string, scripts []Script, check func(*testing.T, Script)) {
	t.Run(name, func(t *testing.T) {
		t.Parallel()
		for _, s := range scripts {
			t.Run(s.Name, func(t *testing.T) {
				t.Parallel()
				check(t, s)
			})
		}
	})
}

// checkTranscript compares the record of a script with its transcript, and checks what must hold for every record.
func (f *Family) checkTranscript(t *testing.T, s Script) {
	c := f.PerformOnce(t, s)
	Golden(t, s.Name, c.Transcript())
	require.Empty(t, c.Ledger().Faults)
	p, _ := f.definitionOf(s.Filing)
	require.Empty(t, AwaitedFaults(p, c.Events))
	c.LastIsClose(c.Events[len(c.Events)-1].Actor)
}

// checkSecondPlay requires that two plays of a script have the same transcript.
func (f *Family) checkSecondPlay(t *testing.T, s Script) {
	require.Equal(t, f.PerformOnce(t, s).Transcript(), f.Perform(t, s).Transcript())
}

// definitionOf returns the procedure of a filing, whether it is built in or defined.
func (f *Family) definitionOf(filing procedure.Filing) (procedure.Procedure, bool) {
	if b, found := f.Procedures[filing.Kind]; found {
		return b.Declare().ForFiling(filing), true
	}
	p, err := flow.Publish(filing.Text, filing.District, filing.Kind, filing.Version)
	if err != nil {
		return procedure.Procedure{}, false
	}
	return p.Procedure, true
}

func (f *Family) intakes() map[procedure.Kind]hook.Intake {
	intakes := map[procedure.Kind]hook.Intake{}
	for kind, b := range f.Procedures {
		intakes[kind] = b.Intake
	}
	return intakes
}
