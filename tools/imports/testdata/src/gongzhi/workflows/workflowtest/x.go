package workflowtest

import (
	_ "gongzhi/procedure/admission"  // want `only the catalogue, the workflow of the kind`
	_ "gongzhi/workflows/admissions" // want `it is in the layer "family"`
)
