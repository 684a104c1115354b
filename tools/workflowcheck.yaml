# What workflowcheck may believe to be deterministic, against what it finds by itself. Each line says why.
decls:
  # It walks maps and starts goroutines inside, but sorts the keys it writes: equal values give equal bytes.
  encoding/json.Marshal: false
  # It caches types by reflection: equal bytes give equal values.
  encoding/json.Unmarshal: false
  # The same as Marshal and Unmarshal, on a buffer in memory.
  (*encoding/json.Encoder).Encode: false
  (*encoding/json.Decoder).Decode: false
  # They walk maps, and their results do not depend on the order.
  reflect.DeepEqual: false
  maps.Copy: false
