package consent

import (
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// offeringTwoThirds is a district that offers two thirds for a vote of residents.
func offeringTwoThirds() rules.District {
	return rules.District{Settings: []rules.Setting{
		{Pack: PackID, Key: rules.ResidentShare, Value: 3, Document: "老旧小区改造办法", Number: "某政办〔2026〕3号"},
	}}
}

func residentsVote(rule string) Form {
	f := good()
	f.LegalKind = Resident
	f.Rule = rule
	f.Counting = rules.ByHousehold
	f.Proposer = ByResidents
	return f
}

func TestOnlyAResidentsVoteInADistrictThatOffersItTakesTheLocalShare(t *testing.T) {
	t.Parallel()
	refused := func(f Form, district rules.District) []string {
		who := filerIn(procedure.CommunityDirector)
		who.Rules = district
		check, err := Intake(community{}).Check(t.Context(), encode(t, f), who, day("2026-11-02").Start())
		require.NoError(t, err)
		return findingsOf("consent.rule", check.Findings)
	}

	f := residentsVote("local.of_all")
	require.Empty(t, refused(f, offeringTwoThirds()))
	require.Contains(t, refused(f, rules.District{})[0], "本区未另定")

	f.Counting = rules.ByOwner
	for _, f.LegalKind = range []string{Owners278, UnitLift} {
		require.Contains(t, refused(f, offeringTwoThirds())[0], "不适用于该表决类型")
	}
}

func TestAVoteKeepsTheShareOfItsFilingAnd75PercentStays(t *testing.T) {
	t.Parallel()
	for id, want := range map[string]rules.Ratio{
		"local.of_all":  rules.AtLeast2of3,
		"seed75.of_all": rules.AtLeast3of4,
	} {
		who := filerIn(procedure.CommunityDirector)
		who.Rules = offeringTwoThirds()
		filed, _, err := Intake(community{}).File(t.Context(), encode(t, residentsVote(id)), who, time.Time{})
		require.NoError(t, err)
		facts, err := decodeFacts(filed)
		require.NoError(t, err)
		require.Equal(t, want, facts.Rule.Tests[0].Ratio, id)

		who.Rules = filed // a correction files the form again, under the case's own rules
		again, _, err := Intake(community{}).File(t.Context(), encode(t, residentsVote(id)), who, time.Time{})
		require.NoError(t, err)
		require.JSONEq(t, string(filed.Facts), string(again.Facts), id)
	}
}

func TestTheFormNamesAndOffersTheLocalShareOnlyWhereItIsSet(t *testing.T) {
	t.Parallel()
	for share, district := range map[int64]rules.District{0: {}, 3: offeringTwoThirds()} {
		p, err := Procedure().Under(district)
		require.NoError(t, err)
		var form struct {
			Figures    map[string]int64
			Properties struct {
				Rule struct{ OneOf []struct{ Title string } }
			}
		}
		require.NoError(t, json.Unmarshal(p.UI, &form))
		require.NoError(t, json.Unmarshal(p.Schema, &form))

		named := struct{ Title string }{"全体户（人）数三分之二以上同意（本区规定）"}
		require.Equal(t, map[string]int64{rules.ResidentShare: share}, form.Figures)
		require.Equal(t, share != 0, slices.Contains(form.Properties.Rule.OneOf, named))
	}
}
