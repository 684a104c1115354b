package workflowtest

import (
	"cmp"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// Offices work on paper and enter it later. This file checks that the day of entry changes no deadline: it plays the
// steps of a script again, three working days behind and with their real days, and compares the two records.

const entryLag = 3 // working days

// RunsHere is the usual reason in LateEntry.FromEntry.
const RunsHere = "others object, bid or vote in this period, which runs on this platform"

// LateEntry says what CheckLateEntry plays, and which limits it accepts.
type LateEntry struct {
	// Stories are played whole, both step by step and in one sitting. The family's scripts serve for the other stages.
	Stories []Script
	// FromEntry has the reasons why some clocks and waits run from the entry, by their codes. They may end later than
	// on the day, but never earlier.
	FromEntry map[string]string
	// FromEntryIn has the code of a further such clock for the earlier versions that have a difference.
	FromEntryIn map[procedure.Difference]string
	// Unplayed has the reasons why some stages that take a real day are not played, by "kind/stage".
	Unplayed map[string]string
}

// paperRun is a sequence of a script's scenes, all of whose answers may name an earlier day.
type paperRun struct {
	script Script
	scenes []int    // indexes in the script
	stages []string // as "kind/stage"
}

// CheckLateEntry plays every stage of the family that takes a real day, and fails if one is left out.
func (f *Family) CheckLateEntry(t *testing.T, limits LateEntry) {
	left := f.stagesWithRealDay()
	for stage := range limits.Unplayed {
		require.True(t, left[stage], "%s takes no real day", stage)
		delete(left, stage)
	}
	for _, story := range limits.Stories {
		for _, stage := range f.CheckStoryEnteredLate(t, story, limits) {
			delete(left, stage)
		}
	}

	scripts := f.AllScripts()
	slices.SortStableFunc(scripts, func(a, b Script) int {
		return cmp.Compare(b.Filing.StepsVersion(), a.Filing.StepsVersion())
	})
	for _, s := range scripts {
		if !slices.ContainsFunc(s.Scenes, func(c Scene) bool { return left[stageKey(s, c.Stage)] }) {
			continue
		}
		onTheDay, limits := f.PerformOnce(t, s).Events, f.limitsInVersion(s, limits)
		for _, run := range f.findPaperRuns(s, onTheDay, limits) {
			if !slices.ContainsFunc(run.stages, func(stage string) bool { return left[stage] }) {
				continue
			}
			f.compareRun(t, run, onTheDay, false, limits)
			maps.DeleteFunc(left, func(stage string, _ bool) bool { return slices.Contains(run.stages, stage) })
		}
	}

	assert.Empty(t, slices.Sorted(maps.Keys(left)), "these stages take a real day, and no script enters them late")
}

// CheckStoryEnteredLate plays all steps of a story that take a real day, and returns their stages as "kind/stage".
func (f *Family) CheckStoryEnteredLate(t *testing.T, story Script, limits LateEntry) (stages []string) {
	onTheDay := f.Perform(t, story).Events
	for _, run := range f.findPaperRuns(story, onTheDay, limits) {
		f.compareRun(t, run, onTheDay, false, limits)
		if len(run.scenes) > 1 {
			f.compareRun(t, run, onTheDay, true, limits)
		}
		stages = append(stages, run.stages...)
	}
	return stages
}

// limitsInVersion returns limits with the clocks that run from the entry in the version of a script.
func (f *Family) limitsInVersion(s Script, limits LateEntry) LateEntry {
	p, _ := f.definitionOf(s.Filing)
	fromEntry := map[string]string{}
	maps.Copy(fromEntry, limits.FromEntry)
	for difference, code := range limits.FromEntryIn {
		if p.Differences.Has(difference) {
			fromEntry[code] = string(difference)
		}
	}

	limits.FromEntry = fromEntry
	return limits
}

func stageKey(s Script, stage string) string { return string(s.Filing.Kind) + "/" + stage }

// stagesWithRealDay returns the stages of the family's procedures that have an answer which may name an earlier day.
func (f *Family) stagesWithRealDay() map[string]bool {
	stages := map[string]bool{}
	for kind, builtIn := range f.Procedures {
		p := builtIn.Declare()
		for _, stage := range p.Stages {
			takesDay := func(o procedure.Option) bool { return p.AllowsEarlierDay(stage, o) }
			if slices.ContainsFunc(stage.Options, takesDay) {
				stages[string(kind)+"/"+stage.Name] = true
			}
		}
	}
	return stages
}

// findPaperRuns divides a script into runs. A run ends before an act that is done on the platform, and after a step
// that starts a period which runs from the entry.
func (f *Family) findPaperRuns(s Script, onTheDay []procedure.Event, limits LateEntry) (runs []paperRun) {
	p, _ := f.definitionOf(s.Filing)
	isOpen := false
	for i, scene := range s.Scenes {
		events := eventsBetween(onTheDay, At(scene.At), At(scene.At))
		isActOfPerson := slices.ContainsFunc(events, func(e procedure.Event) bool { return !e.Actor.IsSystem() })
		if scene.Stage == "" && scene.Signal == "" && !isActOfPerson { // only the time goes on
			continue
		}
		if limits.Unplayed[stageKey(s, scene.Stage)] != "" || !takesRealDay(p, scene, events, onTheDay) {
			isOpen = false
			continue
		}

		if isOpen {
			last := runs[len(runs)-1].scenes
			since := eventsBetween(onTheDay, At(s.Scenes[last[len(last)-1]].At), At(scene.At).Add(-time.Minute))
			isOpen = !slices.ContainsFunc(listDeadlines(since), limits.runsFromEntry)
		}
		if !isOpen {
			runs = append(runs, paperRun{script: s})
			isOpen = true
		}
		run := &runs[len(runs)-1]
		run.scenes = append(run.scenes, i)
		run.stages = append(run.stages, stageKey(s, scene.Stage))
	}
	return runs
}

func (limits LateEntry) runsFromEntry(d recordedDeadline) bool { return limits.FromEntry[d.code] != "" }

// takesRealDay reports whether the server would take an earlier day for the answers of a scene, whose events are own.
// It takes none for a task that has ended with its period before the entry.
func takesRealDay(p procedure.Procedure, scene Scene, own, all []procedure.Event) bool {
	answers := listAnswers(own, all)
	stage, _ := p.Stage(scene.Stage)
	endsWithPeriod := stage.Silence != procedure.Duty || stage.OptionalDuring != ""
	isLeftOut := func(a recordedAnswer) bool {
		option, _ := stage.Option(a.Answer)
		isOfOwnTask := a.Stage == scene.Stage && a.task.Added == "" && a.task.Set.Period == ""
		hasEnded := endsWithPeriod && a.task.Due != nil && !behind(At(scene.At)).Before(*a.task.Due)
		return !isOfOwnTask || hasEnded || a.Happened != nil || !p.AllowsEarlierDay(stage, option)
	}
	return scene.Refused == "" && len(answers) > 0 && !slices.ContainsFunc(answers, isLeftOut)
}

// enteredLate returns the script up to the end of the run, whose steps are entered late with their real days.
func (run paperRun) enteredLate(inOneSitting bool) Script {
	s, last := run.script, run.scenes[len(run.scenes)-1]
	late := s
	late.Scenes = slices.Clone(s.Scenes[:run.scenes[0]])

	var entry time.Time
	for n, i := range run.scenes {
		scene := s.Scenes[i].HappenedOn(calendar.DateOf(At(s.Scenes[i].At)).String())
		next := behind(At(scene.At))
		if inOneSitting {
			next = behind(At(s.Scenes[last].At))
		}
		if n > 0 && !next.After(entry) {
			next = entry.Add(time.Minute)
		}
		entry = next
		scene.At = entry.Format("2006-01-02 15:04")
		late.Scenes = append(late.Scenes, scene)
	}

	if last < len(s.Scenes)-1 {
		late.Scenes = append(late.Scenes, Terminates(late.Scenes[len(late.Scenes)-1].Shifted(time.Minute)))
		late.State = procedure.Terminated
	}
	return late
}

// behind returns the same time of day, entryLag working days later.
func behind(moment time.Time) time.Time {
	day := calendar.DateOf(moment)
	later, _ := calendar.Official().AddWorkdays(day, entryLag)
	return later.Start().Add(moment.Sub(day.Start()))
}

// compareRun enters a run late, and expects the deadlines and the lateness of the record onTheDay.
func (f *Family) compareRun(
	t *testing.T, run paperRun, onTheDay []procedure.Event, inOneSitting bool, limits LateEntry,
) {
	first, last := run.script.Scenes[run.scenes[0]], run.script.Scenes[run.scenes[len(run.scenes)-1]]
	name := run.script.Name + "/" + first.Stage
	if inOneSitting {
		name += " in one sitting"
	}

	t.Run(name, func(t *testing.T) {
		t.Parallel()
		late := f.Perform(t, run.enteredLate(inOneSitting)).Events
		want := eventsBetween(onTheDay, At(first.At), At(last.At))
		got := eventsBetween(late, At(first.At), late[len(late)-1].At)

		compareDeadlines(t, listDeadlines(want), listDeadlines(got), limits)
		compareAnswers(t, listAnswers(want, onTheDay), listAnswers(got, late))
	})
}
