package purchases

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/purchases/contracts"
	"gongzhi/internal/purchases/contracts/ocdstest"
	"gongzhi/test/sim"
)

// jsonText is a part of a release as it was sent.
type jsonText []byte

func (j *jsonText) UnmarshalJSON(raw []byte) error {
	*j = slices.Clone(raw)
	return nil
}

func (j jsonText) String() string { return string(j) }

type openRelease struct {
	OCID                                                 string
	Tag                                                  []string
	Parties, Tender, Awards, Contracts, RelatedProcesses jsonText
}

type openReleases []openRelease

// openData returns the public releases of a purchase, after validating them.
func (s *ScriptedTender) openData(c *sim.Case) openReleases {
	s.Helper()
	raw := s.W.Stranger("reader").Get("/public/ocds/" + c.Number).Must().Body
	ocdstest.Validate(s.T, raw)
	var data struct{ Releases openReleases }
	require.NoError(s, json.Unmarshal(raw, &data))
	return data.Releases
}

// last returns the present state of a process; zero: it has no release.
func (all openReleases) last(process string) (last openRelease) {
	for _, r := range all {
		if r.OCID == contracts.DefaultPrefix+"-"+process {
			last = r
		}
	}
	return last
}

func (all openReleases) tags(process string) (tags []string) {
	for _, r := range all {
		if r.OCID == contracts.DefaultPrefix+"-"+process {
			tags = append(tags, strings.Join(r.Tag, "+"))
		}
	}
	return tags
}
