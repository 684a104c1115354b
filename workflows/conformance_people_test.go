package workflows

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/flow/library"
)

// withTemplates are the procedures of the catalogue and the templates of the library, by kind or name.
func withTemplates() map[string]procedure.Procedure {
	all := map[string]procedure.Procedure{}
	for _, p := range catalog.All() {
		all[string(p.Kind)] = p
	}
	for _, name := range library.Templates() {
		all["template "+name] = library.Template(name).Procedure()
	}
	return all
}

// Whatever a procedure declares, an applicant is excluded from every stage of a post that cannot file it, and from none
// that is his own work.
func TestConformance_ApplicantRecusal(t *testing.T) {
	t.Parallel()
	for name, p := range withTemplates() {
		for _, filer := range slices.Concat([]procedure.Role{p.Initiator}, p.Also, p.ExOfficio) {
			for _, s := range p.Stages {
				advises := slices.Contains([]string{"consent/advice", "convention/study"}, string(p.Kind)+"/"+s.Name)
				excluded := p.ExcludesApplicant(s, filer)
				switch {
				case slices.Contains(p.ExOfficio, filer):
					require.False(t, excluded, "%s: %s filed as %s", name, s.Name, filer)
				case s.Seat.Where == procedure.AtFiler, s.Amends != nil && s.Amends.Executing:
					require.False(t, excluded, "%s: %s is the applicant's own, or enters a change", name, s.Name)
				case advises && filer == procedure.CommunityDirector:
					require.False(t, excluded, "%s: %s is taken from a secretary who is also the director",
						name, s.Name)
				case !p.CanBeOpenedFor(s.Seat.Role):
					require.True(t, excluded, "%s: %s is another post's and does not exclude the applicant",
						name, s.Name)
				case s.Judges:
					require.True(t, excluded, "%s: %s lets the applicant approve himself", name, s.Name)
				case s.Seat.Role == filer:
					require.False(t, excluded, "%s: %s takes the applicant's own work from him", name, s.Name)
				}

				require.False(t, p.ExcludesApplicant(s, procedure.Resident), "%s: a resident holds no post", name)
			}
		}
		for _, r := range p.ExOfficio {
			require.True(t, p.CanBeOpenedFor(r), "%s: %s cannot file it", name, r)
		}
	}
}

func TestConformance_ApplicantRecusalByExample(t *testing.T) {
	t.Parallel()
	all := withTemplates()
	for _, row := range []struct {
		kind, stage string
		filer       procedure.Role
		excluded    bool
	}{
		{"admission", "decision", procedure.DepartmentClerk, true},
		{"admission", "correction", procedure.DepartmentClerk, false},
		{"revision", "publication", procedure.AdmissionOffice, false},
		{"consent", "advice", procedure.CommunityDirector, false},
		{"consent", "advice", procedure.OwnersCommittee, true},
		{"consent", "witness", procedure.CommunityDirector, true},
		{"convention", "study", procedure.CommunityDirector, false},
		{"template deliberation", "screen", procedure.CommunityDirector, false},
		{"template deliberation", "study", procedure.CommunityDirector, false},
		{"template deliberation", "screen", procedure.GridWorker, true},
		{"consent", "roll", procedure.OwnersCommittee, false},
		{"election", "count", procedure.StreetOffice, false},
		{"departure", "verify", procedure.CommunityDirector, true},
		{"departure", "verify", procedure.StreetOffice, false},
		{"purchase", "general", procedure.StreetOffice, true},
		{"template fund", "claim", procedure.PartySecretary, false},
		{"template fund", "witness_signs", procedure.PartySecretary, true},
		{"template pairing", "match", procedure.PartySecretary, true},
	} {
		s, known := all[row.kind].Stage(row.stage)
		require.True(t, known, row)
		require.Equal(t, row.excluded, all[row.kind].ExcludesApplicant(s, row.filer), row)
	}
}

// A stage that excludes parties needs somebody to name them, and a private field a stage that may read it.
func TestConformance_PartiesAndPrivateFields(t *testing.T) {
	t.Parallel()
	intakes := catalog.Intakes(nil)
	for _, p := range catalog.All() {
		names := intakes[p.Kind].Parties != nil
		excludes := slices.ContainsFunc(p.Stages, func(s procedure.Stage) bool { return len(s.Excludes) > 0 })
		require.Equal(t, excludes, names, "%s: Stage.Excludes and Intake.Parties go together", p.Kind)
		private, err := p.Private()
		require.NoError(t, err)
		for field, stages := range private {
			for _, name := range stages {
				_, known := p.Stage(name)
				require.True(t, known, "%s: %s is private to the unknown stage %s", p.Kind, field, name)
			}
		}
	}
}
