package workflowtest

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
)

// ScriptSet holds scripts by name, so that others can be made from them.
type ScriptSet map[string]Script

// NewScriptSet indexes scripts by name.
func NewScriptSet(scripts []Script) ScriptSet {
	set := ScriptSet{}
	for _, s := range scripts {
		set[s.Name] = s
	}
	return set
}

// Get returns a script with its own list of scenes.
func (set ScriptSet) Get(name string) Script {
	s, found := set[name]
	if !found {
		panic("no script " + name)
	}
	s.Scenes = slices.Clone(s.Scenes)
	return s
}

// Branch returns a script with another name that follows s until a moment, and then has other scenes and ends in
// another state.
func (s Script) Branch(name, moment string, state procedure.CaseState, scenes ...Scene) Script {
	s.Name = name
	s.State = state
	s.Until = ""
	s.Scenes = append(slices.DeleteFunc(slices.Clone(s.Scenes), func(c Scene) bool { return c.At >= moment }),
		scenes...)
	return s
}

// WithoutStages returns s without the scenes that answer some stages.
func (s Script) WithoutStages(stages ...string) Script {
	s.Scenes = slices.DeleteFunc(slices.Clone(s.Scenes), func(c Scene) bool { return slices.Contains(stages, c.Stage) })
	return s
}

// WithFacts returns s with some facts set in every form that is sent from a moment on. The moment "" includes the
// filing.
func (s Script) WithFacts(from string, facts map[string]any) Script {
	if from == "" {
		s.Filing.Facts = SetFacts(s.Filing.Facts, facts)
	}

	s.Scenes = slices.Clone(s.Scenes)
	for i, c := range s.Scenes {
		if c.At < from {
			continue
		}
		s.Scenes[i] = c.WithCommands(func(cmd *procedure.Command) {
			if cmd.Amended != nil {
				amended := *cmd.Amended
				amended.Facts = SetFacts(amended.Facts, facts)
				cmd.Amended = &amended
			}
		})
	}

	return s
}

// WithCommands returns the scene with a change to each of its commands.
func (c Scene) WithCommands(change func(*procedure.Command)) Scene {
	acts := c.Acts
	c.Acts = func(h *Harness) []procedure.Command {
		commands := acts(h)
		for i := range commands {
			change(&commands[i])
		}
		return commands
	}
	return c
}

// Shifted returns the moment that is some time after the scene's.
func (c Scene) Shifted(by time.Duration) string { return At(c.At).Add(by).Format("2006-01-02 15:04") }

// SetFacts returns encoded facts with some of them replaced.
func SetFacts(encoded json.RawMessage, facts map[string]any) json.RawMessage {
	var all map[string]any
	if err := json.Unmarshal(encoded, &all); err != nil {
		panic(err)
	}
	maps.Copy(all, facts)
	return Marshalled(all)
}

// Terminates is a scene in which an operator ends the case.
func Terminates(moment string) Scene {
	return Does(moment, "", procedure.Command{Action: procedure.ActTerminate, Actor: Ops})
}

// ContinuedFrom returns a script whose case continues as new from the scene of a moment on.
func (s Script) ContinuedFrom(moment string) Script {
	s.Name += "-continued"
	s.Scenes = slices.Clone(s.Scenes)
	s.Scenes[slices.IndexFunc(s.Scenes, func(c Scene) bool { return c.At == moment })].long = true
	return s
}

// WithoutScene returns a script without the scene of one moment.
func WithoutScene(t *testing.T, s Script, moment string) Script {
	t.Helper()
	i := slices.IndexFunc(s.Scenes, func(s Scene) bool { return s.At == moment })
	require.GreaterOrEqual(t, i, 0, moment)
	s.Scenes = slices.Delete(slices.Clone(s.Scenes), i, i+1)
	return s
}

// WithScenes returns a script with further scenes, each at its moment.
func WithScenes(s Script, scenes ...Scene) Script {
	s.Scenes = slices.Concat(s.Scenes, scenes)
	slices.SortStableFunc(s.Scenes, func(a, b Scene) int { return strings.Compare(a.At, b.At) })
	return s
}
