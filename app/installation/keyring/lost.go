package keyring

import (
	"context"
	"strconv"
	"strings"

	"gongzhi/procedure/slicex"
	"gongzhi/store/stores"
)

// erasedSetting stores for how many given-up ballot keys EraseGivenUp has run.
const erasedSetting = "ballot.erased"

// EraseGivenUp erases the private values that a given-up ballot key has encrypted, once for each such key, so that
// their cases work without them. s must be unlocked with the result of OpenRing. In a dry run s only reads them as
// erased.
func EraseGivenUp(ctx context.Context, s *stores.Store, isDryRun bool) error {
	kept, err := ReadFingerprints(ctx, s, BallotSetting)
	givenUp := slicex.Count(kept, func(one string) bool { return strings.HasPrefix(one, givenUpPrefix) })
	if err != nil || givenUp == 0 {
		return err
	}

	erased, _, err := s.Setting(ctx, erasedSetting)
	if err != nil || erased == strconv.Itoa(givenUp) {
		return err
	}
	if isDryRun {
		s.IgnoreLostSecrets()
		return nil
	}

	if err := s.EraseLostSecrets(ctx); err != nil {
		return err
	}
	return s.SaveSetting(ctx, erasedSetting, strconv.Itoa(givenUp))
}
