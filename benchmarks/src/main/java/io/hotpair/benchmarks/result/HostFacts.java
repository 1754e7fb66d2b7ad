package io.hotpair.benchmarks.result;

import java.util.List;

/**
 * A host of a benchmark on several hosts.
 *
 * @param name the destination for ssh
 * @param cores the cores that the benchmark has used
 * @param kernelId the same for hosts that are containers or namespaces of one machine
 * @param network the interface that has the address
 * @param governors the frequency governors of those cores, if the kernel shows any
 * @param hotpairProcesses the number of Hotpair processes that were running before the benchmark
 */
public record HostFacts(
    String name,
    String role,
    String address,
    List<Integer> cores,
    Machine machine,
    String kernelId,
    boolean isVirtual,
    String network,
    String isolatedCores,
    List<String> governors,
    String clockSource,
    int hotpairProcesses) {}
