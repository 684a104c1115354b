package workflows

import (
	"flag"
	"maps"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
	"gongzhi/workflows/caserun"
)

var onlyKind = flag.String("kind", "", "check only the scripts and histories of this kind of procedure")

// family has the workflows of one package, and the scripts that test them.
type family struct {
	Workflows map[procedure.Kind]caserun.Func
	// Procedures is empty for definitions, and for workflows that exist only in tests.
	Procedures map[procedure.Kind]builtIn
	// Scripts returns the main paths, which get every check.
	Scripts func() []script
	// Variants derives further paths, which have only a transcript and histories. It may be nil.
	Variants func(main []script) []script
	// Fake serves the scripts that have none of their own. It may be nil.
	Fake fake
	// ServerAmendments names the amendments that change only what the server allows, so that no step follows from them.
	ServerAmendments []string

	firstPlays sync.Map // a *firstPlay for each name of a script
}

// builtIn is a built-in procedure.
type builtIn struct {
	Declare func() procedure.Procedure
	Intake  procedure.Intake
	// SharedWaits names waits of another procedure with which this one shares amendments.
	SharedWaits []string
}

// fake replaces the activities of a feature. They are its other exported methods.
type fake interface {
	Clone() fake
}

// allScripts returns every script that has a transcript and a history.
func (f *family) allScripts() []script {
	if f.Variants == nil {
		return f.Scripts()
	}
	return append(f.Scripts(), f.Variants(f.Scripts())...)
}

// script returns the script of a name. The caller may change it.
func (f *family) script(name string) script {
	return newScriptSet(f.allScripts()).get(name)
}

// check runs the checks that all families share. The Makefile names those that only make test-all runs.
func (f *family) check(t *testing.T) {
	main := ofChosenKind(f.Scripts())
	all := ofChosenKind(f.allScripts())
	require.NotEmpty(t, all, "no script is of the kind %q", *onlyKind)

	checkEach(t, "Transcripts", all, f.checkTranscript)
	checkEach(t, "SecondPlay", main, f.checkSecondPlay)
	f.checkHistories(t)
	hasBuiltIns := len(f.Procedures) > 0
	if hasPages := hasBuiltIns || f.Workflows[procedure.Interpreter] != nil; hasPages {
		checkEach(t, "Buttons", main, f.checkButtons)
	}
	if hasBuiltIns {
		require.ElementsMatch(t, slices.Collect(maps.Keys(f.Workflows)), slices.Collect(maps.Keys(f.Procedures)))
		checkEach(t, "Forecasts", main, f.checkForecasts)
		t.Run("Amendments", func(t *testing.T) {
			t.Parallel()
			f.checkAmendments(t, main)
		})
	}
}

// isChosen reports whether the flag -kind includes a kind.
func isChosen(kind procedure.Kind) bool {
	return *onlyKind == "" || *onlyKind == string(kind)
}

func ofChosenKind(scripts []script) []script {
	return slices.DeleteFunc(scripts, func(s script) bool { return !isChosen(s.filing.Kind) })
}

// checkEach runs a check on each script, in parallel.
func checkEach(t *testing.T, name string, scripts []script, check func(*testing.T, script)) {
	t.Run(name, func(t *testing.T) {
		t.Parallel()
		for _, s := range scripts {
			t.Run(s.name, func(t *testing.T) {
				t.Parallel()
				check(t, s)
			})
		}
	})
}

// checkTranscript compares the record of a script with its transcript, and checks what must hold for every record.
func (f *family) checkTranscript(t *testing.T, s script) {
	c := f.performOnce(t, s)
	golden(t, s.name, c.transcript())
	require.Empty(t, c.ledger().faults)
	p, _ := f.definitionOf(s.filing)
	require.Empty(t, awaitedFaults(p, c.events))
	c.lastIsClose(c.events[len(c.events)-1].Actor)
}

// checkSecondPlay requires that two plays of a script have the same transcript.
func (f *family) checkSecondPlay(t *testing.T, s script) {
	require.Equal(t, f.performOnce(t, s).transcript(), f.perform(t, s).transcript())
}

// definitionOf returns the procedure of a filing, whether it is built in or defined.
func (f *family) definitionOf(filing procedure.Filing) (procedure.Procedure, bool) {
	if b, found := f.Procedures[filing.Kind]; found {
		return b.Declare().ForFiling(filing), true
	}
	p, err := flow.Publish(filing.Text, filing.District, filing.Kind, filing.Version)
	if err != nil {
		return procedure.Procedure{}, false
	}
	return p.Procedure, true
}

func (f *family) intakes() map[procedure.Kind]procedure.Intake {
	intakes := map[procedure.Kind]procedure.Intake{}
	for kind, b := range f.Procedures {
		intakes[kind] = b.Intake
	}
	return intakes
}
