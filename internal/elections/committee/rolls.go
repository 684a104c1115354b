package committee

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file finds how many voters a community had in its latest elections. The mode of an election says who votes:
// all voters, one person for each household, or the residents' representatives.

// Roll is a published voters' roll (选民名单), by the number of those on it who may vote.
type Roll struct {
	Case   string // number of the election or by-election
	Voters int64
	// Representatives are those who were listed as the voters, and Registered is how many residents the roll holds.
	// An earlier release could list only some of the Voters.
	Representatives []string
	Registered      int64
}

// Rolls are the latest rolls of a community, one for each mode in which it has voted here.
type Rolls map[rules.ElectionMode]Roll

// RollsOf returns the corrected size of a community's latest published roll per mode. It declares a claims.Claim
// on the committee.
func RollsOf(
	ctx context.Context, cases procedure.Cases, electorates elections.Electorates, community string,
) (Rolls, error) {
	filed, err := ClaimAndListCases(ctx, cases, community, election.Kind, ByElection)
	if err != nil {
		return nil, err
	}

	rolls := Rolls{}
	for _, f := range slices.Backward(filed) {
		var asked elections.Base
		if err := json.Unmarshal(f.Form, &asked); err != nil {
			return nil, fmt.Errorf("the form of %s: %w", f.Number, err)
		}
		if _, later := rolls[asked.Mode]; later {
			continue
		}

		s, err := procedure.ReadState(ctx, cases, f.Number, Fold)
		if err != nil {
			return nil, err
		}
		if !s.RollPublished {
			continue
		}

		imported, err := electorates.VotersOn(ctx, f.Number)
		if err != nil {
			return nil, err
		}
		roll := Roll{Case: f.Number, Voters: asked.Count(imported)}
		if asked.Listed() > 0 {
			roll.Representatives, roll.Registered = asked.Representatives, imported
		}
		rolls[asked.Mode] = roll
	}

	return rolls, nil
}

// LowerBound returns the roll of a mode or, if there is none, that of the next narrower mode which has one, or zero:
// there are no fewer voters than households, and no fewer households than representatives. Nor are there fewer voters
// than have registered for an election by representatives.
func (r Rolls) LowerBound(mode rules.ElectionMode) Roll {
	elected := r[rules.ResidentReps]
	_, isExact := r[mode]
	if mode == rules.AllVoters && !isExact && elected.Registered > max(elected.Voters, r[rules.HouseholdReps].Voters) {
		return Roll{Case: elected.Case, Voters: elected.Registered}
	}

	widest := []rules.ElectionMode{rules.AllVoters, rules.HouseholdReps, rules.ResidentReps}
	if from := slices.Index(widest, mode); from >= 0 {
		for _, m := range widest[from:] {
			if roll, ok := r[m]; ok {
				return roll
			}
		}
	}
	return Roll{}
}

// CheckElectorate adds a warning to f if the typed number of voters differs from the mode's latest roll or, without
// one, is below LowerBound. If note, the filer's reason, is blank, the warning is a Doubt. It never blocks, because
// people move in and out.
func CheckElectorate(
	f *procedure.Findings, rolls Rolls, mode rules.ElectionMode, field string, typed int64, note string,
) {
	_, exact := rolls[mode]
	switch roll := rolls.LowerBound(mode); {
	case typed == roll.Voters, !exact && typed > roll.Voters:
	case strings.TrimSpace(note) == "":
		f.Doubt("committee.electorate", field,
			"%s 的选民名单共 %d 人，当前填写为 %d 人，且未填写「人数变动原因」。法定人数按全体人数计算（城市居民委员会组织法（2025年修订）第二十条、第二十七条），请核对",
			roll.Case, roll.Voters, typed)
	default:
		f.Warn("committee.electorate", field, "%s 的选民名单共 %d 人，当前填写为 %d 人：请街道核实变动的原因",
			roll.Case, roll.Voters, typed)
	}
}

// DeriveVoters returns the derived fields of a form that lists the representatives who vote, and nil for another form.
func DeriveVoters(mode rules.ElectionMode, representatives []string) map[string]any {
	if listed := (elections.Base{Mode: mode, Representatives: representatives}).Listed(); listed > 0 {
		return map[string]any{"voters": listed}
	}
	return nil
}
