package workflows

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"time"

	"gongzhi/procedure"
)

// scriptSet holds scripts by name, so that others can be made from them.
type scriptSet map[string]script

func newScriptSet(scripts []script) scriptSet {
	set := scriptSet{}
	for _, s := range scripts {
		set[s.name] = s
	}
	return set
}

// get returns a script with its own list of scenes.
func (set scriptSet) get(name string) script {
	s, found := set[name]
	if !found {
		panic("no script " + name)
	}
	s.scenes = slices.Clone(s.scenes)
	return s
}

// branch returns a script with another name that follows s until a moment, and then has other scenes and ends in
// another state.
func (s script) branch(name, moment string, state procedure.CaseState, scenes ...scene) script {
	s.name, s.state, s.until = name, state, ""
	s.scenes = append(slices.DeleteFunc(slices.Clone(s.scenes), func(c scene) bool { return c.at >= moment }), scenes...)
	return s
}

// withoutStages returns s without the scenes that answer some stages.
func (s script) withoutStages(stages ...string) script {
	s.scenes = slices.DeleteFunc(slices.Clone(s.scenes), func(c scene) bool { return slices.Contains(stages, c.stage) })
	return s
}

// withFacts returns s with some facts set in every form that is sent from a moment on. The moment "" includes the
// filing.
func (s script) withFacts(from string, facts map[string]any) script {
	if from == "" {
		s.filing.Facts = setFacts(s.filing.Facts, facts)
	}
	s.scenes = slices.Clone(s.scenes)
	for i, c := range s.scenes {
		if c.at < from {
			continue
		}
		s.scenes[i] = c.withCommands(func(cmd *procedure.Command) {
			if cmd.Amended != nil {
				amended := *cmd.Amended
				amended.Facts = setFacts(amended.Facts, facts)
				cmd.Amended = &amended
			}
		})
	}
	return s
}

// withCommands returns the scene with a change to each of its commands.
func (c scene) withCommands(change func(*procedure.Command)) scene {
	acts := c.acts
	c.acts = func(h *harness) []procedure.Command {
		commands := acts(h)
		for i := range commands {
			change(&commands[i])
		}
		return commands
	}
	return c
}

// shifted returns the moment that is some time after the scene's.
func (c scene) shifted(by time.Duration) string { return at(c.at).Add(by).Format("2006-01-02 15:04") }

// setFacts returns encoded facts with some of them replaced.
func setFacts(encoded json.RawMessage, facts map[string]any) json.RawMessage {
	var all map[string]any
	if err := json.Unmarshal(encoded, &all); err != nil {
		panic(err)
	}
	maps.Copy(all, facts)
	return marshalled(all)
}

// terminates is a scene in which an operator ends the case.
func terminates(moment string) scene {
	return does(moment, "", procedure.Command{Action: procedure.ActTerminate, Actor: ops})
}

// askingForVersion2 returns s with forms that ask for version 2, and with "v2" in its name after the kind.
func askingForVersion2(s script) script {
	kind := string(s.filing.Kind)
	s.name = kind + "-v2" + strings.TrimPrefix(s.name, kind)
	return s.withFacts("", map[string]any{procedure.VersionField: 2})
}

// continuedFrom returns a script whose case continues as new from the scene of a moment on.
func (s script) continuedFrom(moment string) script {
	s.name += "-continued"
	s.scenes = slices.Clone(s.scenes)
	s.scenes[slices.IndexFunc(s.scenes, func(c scene) bool { return c.at == moment })].long = true
	return s
}
